package bench.maelstrom;

import bench.checker.Quantiles;
import java.util.List;
import java.util.Optional;

/**
 * What Maelstrom's {@code results.edn} says in its well-known places.
 *
 * @param valid {@code true}, {@code false} or {@code unknown}
 * @param ops operations completed
 * @param okFraction of them, those that were ok
 * @param allPerOp messages an operation; 0 where there was none
 * @param serversPerOp messages between servers an operation
 * @param stableLatencyMillis null where the workload has none
 * @param worstLagMillis null where the workload has none
 * @param failedChecks each check that is not valid, such as {@code workload (lost-count 3)}
 */
public record Results(
        String valid,
        long ops,
        double okFraction,
        double allPerOp,
        double serversPerOp,
        Quantiles stableLatencyMillis,
        Double worstLagMillis,
        List<String> failedChecks) {
    /** @throws IllegalArgumentException if the text is not EDN, or lacks something that every run reports */
    public static Results parse(String edn) {
        EdnValue results = EdnValue.parse(edn);
        String valid = results.at("valid?").text();
        if (!List.of("true", "false", "unknown").contains(valid)) {
            throw new IllegalArgumentException("it has no :valid?");
        }
        // A checker that crashed leaves no figures, and then the run is not valid.
        boolean isValid = valid.equals("true");
        long ops = (long) figure(results, isValid, "stats", "count");
        boolean hasMessages = isValid && ops > 0;
        return new Results(
                valid,
                ops,
                figure(results, isValid, "availability", "ok-fraction"),
                figure(results, hasMessages, "net", "all", "msgs-per-op"),
                figure(results, hasMessages, "net", "servers", "msgs-per-op"),
                quantiles(results.at("workload", "stable-latencies")),
                results.at("workload", "worst-realtime-lag", "lag")
                        .number()
                        .map(seconds -> 1e3 * seconds)
                        .orElse(null),
                Reasons.in(results));
    }

    /** Returns the number at this path, or 0 if it is absent and not required. */
    private static double figure(EdnValue results, boolean isRequired, String... path) {
        Optional<Double> figure = results.at(path).number();
        if (isRequired && figure.isEmpty()) {
            throw new IllegalArgumentException("it has no :" + String.join(" :", path));
        }
        return figure.orElse(0.0);
    }

    private static Quantiles quantiles(EdnValue map) {
        if (map.children().findAny().isEmpty()) {
            return null;
        }
        return new Quantiles(at(map, 0), at(map, 0.5), at(map, 0.95), at(map, 0.99), at(map, 1));
    }

    private static double at(EdnValue quantiles, double quantile) {
        return quantiles
                .atNumber(quantile)
                .number()
                .orElseThrow(() -> new IllegalArgumentException("its :stable-latencies have no quantile " + quantile));
    }
}
