package score;

import bench.check.Subject;
import bench.source.Fingerprint;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The values of one constant. Each gets a copy of the node, and the stage's own runs and limits. */
public record ConstantAxis(Entrant entrant, TunedNode node, Constant constant, List<BigDecimal> values)
        implements Sweep.Axis {
    /** @throws UserError if the node has no such constant, or the constant cannot have one of the values */
    static ConstantAxis of(Entrant entrant, SweepArgument argument) {
        if (!entrant.isSource()) {
            throw new UserError("--sweep " + argument.name() + ": " + entrant.file() + " is a program, so its constants"
                    + " cannot be varied. Sweep rate, nodes, latency or time-limit instead.");
        }
        try {
            var node = new TunedNode(entrant.file());
            Constant constant = node.constant(argument.name()).orElseThrow(() -> unknown(entrant, argument, node));
            return new ConstantAxis(entrant, node, constant, ConstantValues.of(constant, argument.values()));
        } catch (IOException e) {
            throw UserError.ofInput(entrant.file() + " cannot be read: " + UserError.reason(e));
        }
    }

    private static UserError unknown(Entrant entrant, SweepArgument argument, TunedNode node) {
        String constants = node.constants().stream()
                .map(constant -> "    " + constant.name() + " = " + constant.describe(constant.value()) + "\n")
                .collect(Collectors.joining());
        String advice = entrant.isUsers()
                ? "To vary another value, declare it like this: static final Duration INTERVAL ="
                        + " Duration.ofMillis(100);"
                : "To vary a constant of your own node, name its file.";
        return new UserError(entrant.file() + " has no constant " + argument.name() + ". You can vary:\n" + constants
                + "    rate, nodes, latency and time-limit, which are options of the run\n" + advice);
    }

    /** Returns a hash of the code that stays the same if only the constant's value changes. */
    public static Optional<String> fingerprint(Path file, String constantName) {
        try {
            var node = new TunedNode(file);
            return node.constant(constantName).map(constant -> fingerprint(file, node, constant));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String fingerprint(Path file, TunedNode node, Constant constant) {
        return Fingerprint.of(new NodeSource(file, node.codeAround(constant)));
    }

    @Override
    public List<Sweep.Step> steps(NodeBuilder builder, Path folder) throws IOException, SourceProblem {
        var steps = new ArrayList<Sweep.Step>();
        for (BigDecimal value : values) {
            Subject subject = build(builder, folder.resolve(String.valueOf(steps.size())), value);
            steps.add(new Sweep.Step(value, entrant.options(), Judged.Request.of(entrant, subject)));
        }
        return steps;
    }

    private Subject build(NodeBuilder builder, Path folder, BigDecimal value) throws IOException, SourceProblem {
        Path copy = node.write(folder, entrant.file().getFileName().toString(), constant, value);
        try {
            return builder.build(entrant.copiedTo(copy));
        } catch (SourceProblem e) {
            throw new SourceProblem("with " + constant.name() + " = " + constant.describe(value) + ", "
                    + e.getMessage().replace(copy.toString(), entrant.file().toString()));
        }
    }

    @Override
    public Optional<Sweeps.Varied> varied(int seeds, boolean asProcesses) {
        return Optional.of(new Sweeps.Varied(
                Origin.withSlashes(entrant.file()),
                fingerprint(entrant.file(), node, constant),
                constant.unit(),
                constant.value(),
                seeds,
                asProcesses,
                Judged.trials(entrant).getFirst().limits()));
    }
}
