package tools.score;

import bench.check.Subject;
import bench.report.Cost;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Folders;
import bench.support.UserError;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import workshop.Fingerprint;

/** Measures a node with one value of a constant after another. Each value gets the stage's own runs and limits. */
public record ConstantSweep(Entrant entrant, TunedNode node, Constant constant, List<BigDecimal> values) {
    /** @throws UserError if the node has no such constant, or the constant cannot have one of the values */
    public static ConstantSweep of(Entrant entrant, SweepArgument argument) {
        if (!entrant.isSource()) {
            throw new UserError("--sweep " + argument.name() + ": " + entrant.file() + " is a program, so its constants"
                    + " cannot be varied. Sweep rate, nodes or latency instead.");
        }
        try {
            var node = new TunedNode(entrant.file());
            Constant constant = node.constant(argument.name()).orElseThrow(() -> unknown(entrant, argument, node));
            return new ConstantSweep(entrant, node, constant, ConstantValues.of(constant, argument.values()));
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
                + "    rate, nodes and latency, which are options of the run\n" + advice);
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

    /**
     * @param afterEachValue receives the sweep as far as it is finished
     * @throws SourceProblem if the node cannot be built with one of the values; nothing has run then
     */
    public void measure(NodeBuilder builder, int seeds, Runs runs, Consumer<Sweeps.OfAnswer> afterEachValue)
            throws SourceProblem {
        try {
            Path folder = Files.createTempDirectory("sweep-");
            try {
                var subjects = new ArrayList<Subject>();
                for (BigDecimal value : values) {
                    subjects.add(build(builder, folder.resolve(String.valueOf(subjects.size())), value));
                }
                measure(subjects, seeds, runs, afterEachValue);
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UserError(
                    "cannot write a temporary copy of " + entrant.file() + ": " + UserError.reason(e),
                    ExitCodes.IO_ERROR);
        }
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

    private void measure(List<Subject> subjects, int seeds, Runs runs, Consumer<Sweeps.OfAnswer> afterEachValue) {
        Trial first = entrant.stage().runs().getFirst().with(List.of());
        var varied = new Sweeps.Varied(
                Origin.withSlashes(entrant.file()),
                fingerprint(entrant.file(), node, constant),
                constant.unit(),
                constant.value(),
                seeds,
                subjects.getFirst().runsAsProcesses(),
                first.limits());
        double bound = Bound.serverMessagesPerOp(first.options(), first.limits());
        var rows = new ArrayList<Sweeps.Row>();
        try (var _ =
                runs.begin(constant.name(), values.size() * Judged.runCount(entrant, subjects.getFirst(), seeds))) {
            for (int i = 0; i < values.size(); i++) {
                Judged judged = Judged.of(entrant, subjects.get(i), seeds, runs);
                Cost cost = Cost.of(judged.measured());
                rows.add(new Sweeps.Row(values.get(i), "", judged.verdict().word(), judged.problem(), cost, bound, 0));
                afterEachValue.accept(new Sweeps.OfAnswer(
                        entrant.stage().id(), entrant.name(), constant.name(), varied, List.copyOf(rows)));
            }
        }
    }
}
