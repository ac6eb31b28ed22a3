package workshop.judge;

import bench.run.Outcome;
import bench.support.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A run's messages by type. It takes the place of a trace for an assignment's limit, which is about the whole run. */
final class MessageTable {
    private MessageTable() {}

    static List<String> of(Outcome.Stats stats) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("Messages by type", "count", "per operation"));
        stats.serverMessagesByType().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .forEach(type -> rows.add(row(type.getKey(), type.getValue(), stats)));
        rows.add(row("all between servers", stats.serverMessages(), stats));
        rows.add(row("to and from clients", stats.allMessages() - stats.serverMessages(), stats));
        return new TextTable(rows, "  ", column -> column > 0).lines();
    }

    private static List<String> row(String label, long count, Outcome.Stats stats) {
        double perOperation = (double) count / Math.max(1, stats.invocations());
        return List.of(label, String.valueOf(count), String.format(Locale.ROOT, "%.2f", perOperation));
    }
}
