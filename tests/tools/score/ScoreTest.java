package tools.score;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.check.Subject;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import site.Result;

/** What {@code score} says of rows, and where the rows come from. */
final class ScoreTest {
    private static final Path KEPT = Path.of("docs", "measured", "score");

    /** Stage 1 stands for the others, which take minutes. */
    @Test
    void whatIsKeptIsWhatIsMeasured() throws SourceProblem, IOException {
        var stage = Stage.find("1").orElseThrow();
        var runs = new Runs(new PrintWriter(Writer.nullWriter()));
        var rows = new ArrayList<Row>();
        for (Entrant entrant : Entrant.of(stage, Path.of(""))) {
            Row row = Scoring.QUICK.measure(
                    entrant, Subject.simulated(entrant.target(), NodeSource.read(entrant.file())), runs);
            rows.add(row.with(row.name(), null));
        }
        var scores = new Scores(3, 10, List.of(Scores.OfStage.of(stage, Front.mark(rows))));
        var command = "./jbang score 1 --quick --keep";
        var refresh = "run ./jbang book --measure 1";
        assertEquals(
                scores.toJson().replaceFirst("\n", "\n  \"command\" : \"" + command + "\",\n"),
                Files.readString(KEPT.resolve("1.json")),
                refresh);
        Result table = Result.ofScores("1");
        assertEquals(
                table.asShown(Path.of(""), "// " + command + "\n" + scores.body(Markup.ASCIIDOC)),
                table.shown(Path.of("")).orElseThrow(),
                refresh);
    }
}
