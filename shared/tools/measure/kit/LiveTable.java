package tools.measure.kit;

import bench.support.Grid;
import java.io.PrintWriter;

/** A table that prints each row as soon as it has been measured. The format of a row fixes the columns' widths. */
public record LiveTable(PrintWriter out, String rowFormat) {
    public void print(Object... cells) {
        out.println(Grid.number(rowFormat, cells).stripTrailing());
        out.flush();
    }
}
