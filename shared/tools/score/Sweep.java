package tools.score;

import bench.run.Limits;
import bench.run.Stage;
import bench.run.Trial;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An option of a stage's first run that takes one value after another, while all else stays.
 *
 * @param values in steps of 1, 2, 5, 10, 20, 50 and so on, with the ends that were asked for
 */
public record Sweep(Dimension dimension, List<Integer> values) {
    /** What may be swept. */
    public enum Dimension {
        /** Operations a second. */
        RATE("--rate"),
        NODES("--node-count"),
        /** Milliseconds a message takes from server to server, in the mean. */
        LATENCY("--latency");

        private final String option;

        Dimension(String option) {
            this.option = option;
        }

        /** As on a command line. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Where there are so many operations the run is shorter: a sweep ends, however far it reaches. */
    private static final int MOST_OPERATIONS = 20_000;

    /** A client waits for each answer, which in simulation takes more than a millisecond, whatever rate is asked for. */
    private static final int MOST_A_CLIENT_AND_SECOND = 1_000;

    private static final Pattern RANGE = Pattern.compile("(\\w+)=(\\d{1,7})(?:\\.\\.(\\d{1,7}))?");

    /**
     * Reads {@code rate=10..1000}, or {@code rate=10}. What is named twice is one sweep with the values of both.
     *
     * @throws IllegalArgumentException where one of the words is no such thing; says what is one
     */
    public static List<Sweep> parse(List<String> words) {
        var values = new EnumMap<Dimension, TreeSet<Integer>>(Dimension.class);
        for (var word : words) {
            var sweep = parse(word);
            values.computeIfAbsent(sweep.dimension, dimension -> new TreeSet<>())
                    .addAll(sweep.values);
        }
        return values.entrySet().stream()
                .map(each -> new Sweep(each.getKey(), List.copyOf(each.getValue())))
                .toList();
    }

    private static Sweep parse(String word) {
        var range = RANGE.matcher(word);
        var dimension = Stream.of(Dimension.values())
                .filter(each -> range.matches() && each.word().equals(range.group(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("\"" + word
                        + "\" is not a range to sweep. Write NAME=MIN..MAX, such as rate=10..1000, with whole"
                        + " numbers of up to seven digits."));
        int least = Integer.parseInt(range.group(2));
        int most = range.group(3) == null ? least : Integer.parseInt(range.group(3));
        if (least > most)
            throw new IllegalArgumentException(
                    "\"" + word + "\" is an empty range: " + least + " is more than " + most);
        if (least == 0 && dimension != Dimension.LATENCY)
            throw new IllegalArgumentException(
                    "\"" + word + "\" starts at 0, where nothing would run: start at 1 or more");
        return new Sweep(dimension, steps(least, most));
    }

    private static List<Integer> steps(int least, int most) {
        return ConstantValues.steps(BigDecimal.valueOf(least), BigDecimal.valueOf(most)).stream()
                .map(BigDecimal::intValueExact)
                .toList();
    }

    /**
     * One value of a sweep.
     *
     * @param arguments Maelstrom's, after those of the stage's first run
     */
    public record Step(int value, List<String> arguments, Trial trial) {}

    /**
     * The stage's first run with each of the values. Its limits on latency stay: people do not ask for more because a network is
     * faster. They grow in proportion where it is slower. One on messages is for the official run alone.
     *
     * @throws IllegalArgumentException where a value is none of Maelstrom's, or the stage has nothing to sweep
     */
    public List<Step> steps(Stage stage) {
        var official = stage.runs().getFirst().with(List.of());
        var limits = official.limits();
        if (dimension == Dimension.NODES && official.options().nodeCount() == 1)
            throw new IllegalArgumentException(
                    "stage " + stage.id() + " has a single node: sweep rate instead of nodes");
        return values.stream()
                .map(value -> {
                    var arguments = new ArrayList<>(List.of(dimension.option, String.valueOf(value)));
                    var options = stage.runs().getFirst().with(arguments).options();
                    long seconds = options.timeLimit().toSeconds();
                    double rate = Math.min(options.rate(), MOST_A_CLIENT_AND_SECOND * options.concurrency());
                    if (rate * seconds > MOST_OPERATIONS) {
                        arguments.addAll(List.of("--time-limit", String.valueOf(MOST_OPERATIONS / rate)));
                        options = stage.runs().getFirst().with(arguments).options();
                    }
                    double hops = official.options().latencyMillis() == 0
                            ? 1
                            : Math.max(
                                    1,
                                    options.latencyMillis() / official.options().latencyMillis());
                    var scaled = new Limits(null, times(limits.medianMillis(), hops), times(limits.maxMillis(), hops));
                    return new Step(value, arguments, official.with(options).with(scaled));
                })
                .toList();
    }

    private static Double times(Double limit, double factor) {
        return limit == null ? null : Double.valueOf(limit * factor);
    }
}
