package tools.broker;

import bench.support.Grid;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a measurement, for a terminal and for the book.
 *
 * @param table its title says how and where the figures were measured; every column but the first holds figures
 * @param figures what a page that includes the report can quote, by the name of the AsciiDoc attribute
 */
public record Report(Grid table, Map<String, String> figures) {
    public String toText() {
        return table.toText();
    }

    public String toAsciiDoc() {
        var text = new StringBuilder();
        new TreeMap<>(figures).forEach((name, value) -> text.append(":" + name + ": " + value + "\n"));
        text.append("\n.").append(table.title()).append('\n');
        text.append("[cols=\"<1," + (table.header().size() - 1) + "*>1\",options=\"header\",caption=\"\"]\n");
        return text + table.inAsciiDoc().asciiDoc();
    }

    /** Returns, for example, "Linux, 2 cores, Java 25". */
    static String machine() {
        return System.getProperty("os.name") + ", " + Runtime.getRuntime().availableProcessors() + " cores, Java "
                + Runtime.version().feature();
    }
}
