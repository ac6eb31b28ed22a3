package site;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import score.Figure;
import score.TunedNode;
import tools.jackson.databind.JsonNode;

/**
 * The result of {@code check} at one position of a {@link Knob}.
 *
 * @param figures the rounded figures that the workload has, by their headings
 * @param verdict such as {@code pass} or {@code fail (too slow)}
 */
record KnobRun(SequencedMap<String, String> figures, String verdict) {
    private static final Path COPIES = Path.of("build", "knobs");

    static KnobRun measure(Path root, Checks checks, Knob knob, Knob.Design design, int millis) throws IOException {
        String name = knob.stage() + "-" + design.name() + "-" + millis;
        var node = new TunedNode(root.resolve(design.file()));
        Path folder = root.resolve(COPIES).resolve(name);
        Path copy = node.write(folder, name + ".java", design.duration(node), BigDecimal.valueOf(millis));

        var arguments = new ArrayList<>(List.of(root.relativize(copy).toString()));
        arguments.addAll(knob.options());
        boolean hasElections = knob.stage().equals(Leadership.STAGE);
        Checks.Output output = hasElections
                ? checks.output("check", arguments, "--json", "--report")
                : checks.output("check", arguments, "--json");
        JsonNode result = output.json().at("/runs/0");

        var run = new KnobRun(new LinkedHashMap<>(), verdict(result));
        run.add(Figure.SERVERS, result.at("/msgs_per_op/servers"));
        run.add(Figure.P50, result.at("/stable_latency_ms/p50"));
        run.add(Figure.MAX, result.at("/stable_latency_ms/max"));
        run.add(Figure.LAG, result.at("/worst_lag_ms"));
        if (hasElections && run.passes()) {
            Leadership.in(RecordedRun.of(output.report())).ifPresent(run::add);
        }
        return run;
    }

    boolean passes() {
        return verdict.startsWith("pass");
    }

    private void add(Figure figure, JsonNode value) {
        if (value.isNumber()) {
            figures.put(figure.label(), figure.format(value.doubleValue()));
        }
    }

    private void add(Leadership leadership) {
        figures.put(
                "time without a leader (s)", String.format(Locale.ROOT, "%.1f", leadership.leaderlessMillis() / 1000));
        figures.put("leaders elected", String.valueOf(leadership.leadersElected()));
    }

    private static String verdict(JsonNode result) {
        String anomalies = result.get("anomalies")
                .valueStream()
                .map(anomaly -> anomaly.get("type").stringValue())
                .distinct()
                .collect(Collectors.joining(", "));
        return result.get("verdict").stringValue() + (anomalies.isEmpty() ? "" : " (" + anomalies + ")");
    }
}
