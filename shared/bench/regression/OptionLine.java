package bench.regression;

import bench.run.Arguments;
import bench.workload.Numbering;
import bench.workload.Options;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.fault.Fault;

/** Writes a run's options as a command line. It is the inverse of {@link Arguments#parse}, apart from the workload. */
final class OptionLine {
    private static final String NODE_COUNT = "--node-count";
    private static final BigDecimal MIN_SECONDS = new BigDecimal("0.001");
    private static final Map<String, String> DEFAULTS = values(Arguments.parse("", List.of()));

    /** These only steer the random choice of operations and faults. */
    private static final List<String> OF_RANDOM_RUNS = List.of(
            "--rate",
            "--key-count",
            "--max-txn-length",
            "--max-writes-per-key",
            Numbering.OPTION,
            "--nemesis",
            "--nemesis-interval",
            "--faults");

    private OptionLine() {}

    /** Returns the number of nodes, and the other options that differ from their defaults. */
    static String of(Options options) {
        return line(values(options));
    }

    /** Returns the options that still matter if a run's operations and faults are listed one by one. */
    static String ofScripted(Options options) {
        Map<String, String> values = values(options);
        values.keySet().removeAll(OF_RANDOM_RUNS);
        return line(values);
    }

    private static String line(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(option ->
                        option.getKey().equals(NODE_COUNT) || !option.getValue().equals(DEFAULTS.get(option.getKey())))
                .map(option -> option.getKey() + " " + option.getValue())
                .collect(Collectors.joining(" "));
    }

    /** An option that is not set has an empty value. */
    private static Map<String, String> values(Options options) {
        var values = new LinkedHashMap<String, String>();
        boolean hasOneClientPerNode = options.concurrency() == options.nodeCount();
        values.put(NODE_COUNT, Integer.toString(options.nodeCount()));
        values.put("--concurrency", hasOneClientPerNode ? "1n" : Integer.toString(options.concurrency()));
        values.put("--rate", number(options.rate()));
        values.put("--time-limit", seconds(options.timeLimit()));
        values.put("--latency", number(options.latencyMillis()));
        values.put("--latency-dist", options.latencyDist().name().toLowerCase(Locale.ROOT));
        values.put(Arguments.SERVICE_TIME, number(options.serviceTime().toNanos() / 1e6));
        values.put("--nemesis", words(nemesisFaults(options).stream()));
        values.put("--nemesis-interval", seconds(options.nemesisInterval()));
        values.put("--faults", words(options.faults().stream().filter(fault -> !isOfNemesis(fault, options))));
        values.put("--availability", number(options.availability()));
        values.put("--consistency-models", String.join(",", options.consistencyModels()));
        values.put("--topology", options.topology().name().toLowerCase(Locale.ROOT));
        values.put("--key-count", number(options.keyCount()));
        values.put("--max-txn-length", number(options.maxTxnLength()));
        values.put("--max-writes-per-key", number(options.maxWritesPerKey()));
        values.put(Numbering.OPTION, options.numbering().name().toLowerCase(Locale.ROOT));
        values.put(Arguments.DISK_QUOTA, number(options.diskQuotaKib()));
        values.put(Arguments.WIRE, options.wire().name().toLowerCase(Locale.ROOT));
        values.put(Arguments.COMMIT_INTERVAL, number(options.commitIntervalMillis()));
        return values;
    }

    private static List<Fault> nemesisFaults(Options options) {
        var faults = new ArrayList<>(options.faults());
        faults.removeIf(fault -> !isOfNemesis(fault, options));
        if (options.partition()) {
            faults.add(Fault.PARTITION);
        }
        return faults;
    }

    private static boolean isOfNemesis(Fault fault, Options options) {
        return options.nemesisFaults().contains(fault);
    }

    private static String words(Stream<Fault> faults) {
        return faults.sorted().map(Fault::word).collect(Collectors.joining(","));
    }

    /** Rounds up to microseconds, because parsing can lose a nanosecond. */
    private static String seconds(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(duration.toNanos(), 9).setScale(6, RoundingMode.CEILING);
        return number(seconds.compareTo(MIN_SECONDS) < 0 ? MIN_SECONDS : seconds);
    }

    private static String number(Number value) {
        return value == null
                ? ""
                : new BigDecimal(value.toString()).stripTrailingZeros().toPlainString();
    }
}
