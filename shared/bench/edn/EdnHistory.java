package bench.edn;

import bench.history.History;
import bench.history.Installation;
import bench.history.Op;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Writes a history as Jepsen does: one EDN map per event. Events of the final phase have {@code :final? true}, and
 * each {@link Installation} is an operation of the nemesis. {@link HistoryReader} reads the result.
 */
public final class EdnHistory {
    static final String INSTALLED = "installed";
    static final String FINAL = "final?";
    static final String NEMESIS = "nemesis";

    private EdnHistory() {}

    /** Writes {@code history} as Jepsen does, one operation a line. */
    public static <A> void write(History<?> history, Notation<A> notation, Writer to) throws IOException {
        var lines = new BufferedWriter(to);
        for (var op : history.ops()) {
            var action = notation.actions().cast(op.action());
            var fields = new LinkedHashMap<Keyword, Object>();
            fields.put(new Keyword("index"), op.index());
            fields.put(new Keyword("time"), op.timeNanos());
            fields.put(new Keyword("type"), new Keyword(inEdn(op.type())));
            fields.put(new Keyword("process"), op.process());
            fields.put(new Keyword("f"), new Keyword(op.f()));
            fields.put(new Keyword("value"), notation.value(op.type(), action));
            notation.more(action).forEach((name, value) -> fields.put(new Keyword(name), value));
            if (op.index() >= history.finalPhase()) fields.put(new Keyword(FINAL), true);
            if (op.error() != null) fields.put(new Keyword("error"), op.error());
            lines.write(EdnWriter.write(fields));
            lines.write('\n');
        }
        long endNanos = history.ops().isEmpty() ? 0 : history.ops().getLast().timeNanos();
        int index = history.ops().size();
        for (var installation : history.installations()) {
            lines.write(EdnWriter.write(inEdn(installation, index++, endNanos)));
            lines.write('\n');
        }
        lines.flush();
    }

    private static Map<Keyword, Object> inEdn(Installation installation, int index, long timeNanos) {
        var fields = new LinkedHashMap<Keyword, Object>();
        fields.put(new Keyword("index"), index);
        fields.put(new Keyword("time"), timeNanos);
        fields.put(new Keyword("type"), new Keyword(inEdn(Op.Type.INFO)));
        fields.put(new Keyword("process"), new Keyword(NEMESIS));
        fields.put(new Keyword("f"), new Keyword(INSTALLED));
        fields.put(
                new Keyword("value"),
                Arrays.asList(installation.store(), installation.key(), installation.value())); // which may be null
        return fields;
    }

    static String inEdn(Op.Type type) {
        return type.name().toLowerCase(Locale.ROOT);
    }
}
