package score;

import bench.check.Subject;
import bench.run.Limits;
import bench.run.Trial;
import bench.support.UserError;
import bench.workload.Options;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of one option of a stage's first run. */
record OptionAxis(List<Sweep.Step> steps) implements Sweep.Axis {
    /** A run with more operations is shortened, unless the user gives its length or sweeps it. */
    private static final int MAX_OPERATIONS = 20_000;

    /** A client waits for each reply, which takes at least a simulated millisecond. */
    private static final int MAX_RATE_PER_CLIENT = 1_000;

    private static final Pattern RANGE = Pattern.compile("(\\d{1,7})(?:\\.\\.(\\d{1,7}))?");

    /** @throws UserError if a range is malformed, or the stage cannot run with one of its values */
    static Sweep.Axis of(Entrant entrant, Subject subject, RunOption option, List<String> ranges) {
        if (entrant.options().contains(option.flag())) {
            throw new UserError("--sweep varies " + option.word() + " already: leave out " + option.flag());
        }
        if (ranges.isEmpty()) {
            throw notARange(option.word());
        }
        var values = new TreeSet<BigDecimal>();
        ranges.forEach(range -> values.addAll(values(option, range)));
        if (option == RunOption.NODES
                && Judged.trials(entrant).getFirst().options().nodeCount() == 1) {
            throw new UserError("stage " + entrant.stage().id() + " has a single node: sweep rate instead of nodes");
        }
        List<BigDecimal> plain = values.stream().map(Constant::plain).toList();
        if (option == RunOption.RATE) {
            return new RateAxis(entrant, subject, plain);
        }
        return new OptionAxis(plain.stream()
                .map(value -> step(entrant, subject, option, value))
                .toList());
    }

    private static List<BigDecimal> values(RunOption option, String range) {
        String typed = option.word() + "=" + range;
        Matcher ends = RANGE.matcher(range);
        if (!ends.matches()) {
            throw notARange(typed);
        }
        var min = new BigDecimal(ends.group(1));
        BigDecimal max = ends.group(2) == null ? min : new BigDecimal(ends.group(2));
        if (min.compareTo(max) > 0) {
            throw new UserError("\"" + typed + "\" is an empty range: " + min + " is more than " + max);
        }
        if (min.signum() == 0 && option != RunOption.LATENCY) {
            throw new UserError("\"" + typed + "\" starts at 0, where nothing would run: start at 1 or more");
        }
        return ConstantValues.steps(min, max);
    }

    private static UserError notARange(String typed) {
        return new UserError("\"" + typed + "\" is not a range to sweep. Write NAME=MIN..MAX, such as rate=10..1000,"
                + " with whole numbers of up to seven digits.");
    }

    private static Sweep.Step step(Entrant entrant, Subject subject, RunOption option, BigDecimal value) {
        var arguments = new ArrayList<>(List.of(option.flag(), value.toPlainString()));
        Options asked = entrant.trials(arguments).getFirst().options();
        double rate = Math.min(asked.rate(), MAX_RATE_PER_CLIENT * asked.concurrency());
        boolean hasGivenLength = entrant.optionsWith(arguments).contains(RunOption.TIME_LIMIT.flag());
        if (!hasGivenLength && rate * asked.timeLimit().toSeconds() > MAX_OPERATIONS) {
            arguments.addAll(List.of(RunOption.TIME_LIMIT.flag(), String.valueOf(MAX_OPERATIONS / rate)));
        }
        Trial varied = entrant.trials(arguments).getFirst();
        Trial trial = varied.with(limits(Judged.trials(entrant).getFirst(), varied.options()));
        return new Sweep.Step(
                value,
                entrant.optionsWith(arguments),
                new Judged.Request(subject, List.of(trial), entrant.options(), false));
    }

    /** The limits on latency grow with a slower network. The limit on messages holds only for the official run. */
    private static Limits limits(Trial official, Options options) {
        double usualMillis = official.options().latencyMillis();
        double factor = usualMillis == 0 ? 1 : Math.max(1, options.latencyMillis() / usualMillis);
        Limits limits = official.limits();
        return new Limits(null, times(limits.medianMillis(), factor), times(limits.maxMillis(), factor));
    }

    private static Double times(Double limit, double factor) {
        return limit == null ? null : Double.valueOf(limit * factor);
    }

    @Override
    public List<Sweep.Step> steps(NodeBuilder builder, Path folder) {
        return steps;
    }
}
