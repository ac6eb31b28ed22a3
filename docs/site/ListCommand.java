package site;

import bench.support.Shell;
import bench.support.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import score.Figure;

/** Shows the course as a table. */
@Command(
        name = "list",
        description = "Lists the stages, with the task, the main idea and the measured cost of each solution.",
        exitCodeOnInvalidInput = Book.USAGE,
        usageHelpAutoWidth = true)
final class ListCommand implements Callable<Integer> {
    private static final int FIRST_NUMBER_COLUMN = 3;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        var out = spec.commandLine().getOut();
        table(Book.root()).lines(Terminal.width(spec)).forEach(out::println);
        out.println();
        out.println("server, all: messages per operation, between servers and in total");
        out.println("ms: median broadcast latency, or max lag of a log");
        out.println("Read a chapter with %1$s read 3d. Test its solution with %1$s check 3d.".formatted(Shell.jbang()));
        out.flush();
        return 0;
    }

    private static List<String> cost(Score score) {
        Figure time = score.figures().containsKey(Figure.LAG) ? Figure.LAG : Figure.P50;
        return List.of(score.formatted(Figure.SERVERS), score.formatted(Figure.ALL), score.formatted(time));
    }

    private static TextTable table(Path root) throws IOException {
        var table = new ArrayList<List<String>>();
        table.add(List.of("stage", "title", "task and idea", "server", "all", "ms"));
        for (var part : Course.PARTS)
            for (var entry : part.entries()) {
                if (!entry.isChapter()) continue;
                var row = new ArrayList<>(List.of(entry.name(), Course.fullTitle(entry), entry.asks()));
                row.addAll(StageScores.read(root, entry.name())
                        .map(measured -> cost(measured.scores().getFirst()))
                        .orElse(List.of("", "", "")));
                table.add(row);
                table.add(List.of("", "", "Idea: " + entry.teaches(), "", "", ""));
            }
        return new TextTable(table, "  ", column -> column >= FIRST_NUMBER_COLUMN);
    }
}
