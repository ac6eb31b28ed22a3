package cli;

import bench.check.Monitor;
import bench.report.Table;
import java.util.function.Consumer;

/** Draws the progress of a check, with one bar for each phase. */
public final class ProgressBars implements Consumer<Monitor.Progress>, AutoCloseable {
    private final Table table;
    private final String name;
    private Table.Progress bar = Table.Progress.HIDDEN;
    private long drawn;

    public ProgressBars(Table table, String name) {
        this.table = table;
        this.name = name;
    }

    @Override
    public synchronized void accept(Monitor.Progress progress) {
        if (progress.done() == 0) {
            close();
            String activity = switch (progress.phase()) {
                case LONG_PARTITION -> ", long partition";
                case SEARCH -> ", searching";
                case EXPLANATION -> ", explaining";
                default -> "";
            };
            bar = table.progress(name + activity, progress.total());
            drawn = 0;
        } else if (progress.done() > drawn) {
            bar.step(progress.done() - drawn);
            drawn = progress.done();
        }
    }

    @Override
    public synchronized void close() {
        bar.close();
        bar = Table.Progress.HIDDEN;
    }
}
