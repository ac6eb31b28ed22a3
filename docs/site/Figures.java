package site;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** What was measured of a stage: a row an answer. */
public record Figures(String stage, int seeds, List<Map<String, Object>> rows) {
    private static final Pattern IDEA = Pattern.compile("^// idea: (.+)$", Pattern.MULTILINE);

    /** @param run as {@code check --json} has it */
    public static Map<String, Object> row(JsonNode run, String file, String source) {
        var row = new LinkedHashMap<String, Object>();
        var name = file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.java$", "");
        row.put("name", name.contains("-") ? name.substring(name.indexOf('-') + 1) : "answer");
        row.put("file", file);
        var idea = IDEA.matcher(source);
        row.put("idea", idea.find() ? idea.group(1) : "the answer");
        row.put("verdict", run.get("verdict").stringValue());
        for (var anomaly : run.get("anomalies")) {
            boolean fails = anomaly.get("fails").booleanValue();
            var before = row.putIfAbsent(
                    fails ? "fails" : "warned", anomaly.get("type").stringValue());
            if (fails && before == null) row.put("cases", anomaly.get("count").toString());
        }
        var messages = run.path("msgs_per_op");
        put(row, "servers", messages.path("servers"), "%.2f");
        put(row, "all", messages.path("all"), "%.2f");
        put(row, "busiest", run.path("busiest_node_msgs_per_op"), "%.2f");
        put(row, "p50", run.path("stable_latency_ms").path("p50"), "%.0f");
        put(row, "p95", run.path("stable_latency_ms").path("p95"), "%.0f");
        put(row, "max", run.path("stable_latency_ms").path("max"), "%.0f");
        put(row, "lag", run.path("worst_lag_ms"), "%.0f");
        var ok = run.path("ok_fraction");
        if (ok.isNumber()) row.put("ok", String.format(Locale.ROOT, "%.2f", 100 * ok.doubleValue()));
        row.put("ops", String.valueOf(run.get("ops").longValue()));
        return row;
    }

    private static void put(Map<String, Object> row, String field, JsonNode number, String format) {
        if (number.isNumber()) row.put(field, number(number.doubleValue(), format));
    }

    /** Of what is small with another digit. */
    static String number(double value, String format) {
        boolean isSmall = value > 0 && value < 0.1 && format.equals("%.2f");
        return String.format(Locale.ROOT, isSmall ? "%.3f" : format, value);
    }

    Map<String, Object> document() {
        var document = new LinkedHashMap<String, Object>();
        document.put(
                "command",
                "./jbang check challenges/" + stage + ".java challenges/variants/" + stage + "-*.java --seeds "
                        + seeds);
        document.put("rows", rows);
        return document;
    }
}
