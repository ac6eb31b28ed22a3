package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import site.Result;
import testing.FullRun;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** What {@code score} says of rows, and where the rows come from. */
final class ScoreTest {
    private static final Path KEPT = Path.of("docs", "measured", "score");

    @ParameterizedTest
    @CsvSource({
        "5c-watermark, 5c-unstable, _wrong_ (int-poll-skip)",
        "6a, 6a-saves-first, _passes; not serializable_",
        "9a, 9a-one-group, _wrong_ (not sharded)"
    })
    void aDesignHasOneVerdict(String page, String design, String verdict) throws IOException {
        String chapter = Files.readString(Path.of("challenges", page + ".adoc"));
        String fullScores =
                Result.ofScores(page.split("-")[0]).shown(Path.of("")).orElseThrow();

        assertContains(chapter.replaceAll(" +", " "), design + ".java[]) |" + verdict);
        assertContains(fullScores.replaceAll(" +", " "), design + "] |" + verdict.replace("_", ""));
    }

    @Test
    void keptScoresShareTheirSeedsAndListEveryKnownFailure() throws SourceProblem {
        for (Stage stage : Stage.ALL) {
            List<Row> rows = kept(stage.id());
            List<Entrant> entrants = Entrant.of(stage, Path.of(""));
            for (int i = 0; i < rows.size(); i++) {
                Row row = rows.get(i);
                assertEquals(Scoring.withKnownFailures(row, entrants.get(i)), row);
                assertEquals(row.onFirst(Row.sharedSeeds(rows)), row);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"5b, 5b-entry-a-message", "3b, 3b", "8b, 8b"})
    void aRareFailureAfterACrashIsListed(String stage, String design) {
        Row row = kept(stage).stream()
                .filter(each -> each.name().equals(design))
                .findFirst()
                .orElseThrow();

        assertContains(row.failedUnder().toString(), "crash");
        assertEquals(0, row.durabilityRank());
    }

    private static List<Row> kept(String stage) {
        Scores scores = JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .build()
                .readValue(KEPT.resolve(stage + ".json"), Scores.class);
        return scores.stages().getFirst().rows();
    }

    @Test
    void aFaultThatMissedOneOfTwoEqualNodesIsTriedAgain() throws SourceProblem {
        Path file = Path.of("challenges", "1.java");
        Entrant unlucky = Entrant.ofUser("unlucky", Stage.find("1").orElseThrow(), file);
        Entrant lucky = unlucky.named("lucky");
        Subject subject = Subject.simulated(unlucky.target(), NodeSource.read(file));
        var runs = new Runs(new PrintWriter(Writer.nullWriter()));
        var rows = new LinkedHashMap<Entrant, Row>();
        rows.put(unlucky, row(List.of(), List.of("crash")));
        rows.put(lucky, row(List.of("crash"), List.of()));
        assertEquals(
                List.of(), Deltas.between(rows.get(unlucky), rows.get(lucky)).better());

        new Contest(Scoring.QUICK, _ -> subject, runs, rows).settleFaults();

        assertEquals(List.of("crash"), rows.get(lucky).failedUnder());
        assertEquals(List.of(), rows.get(lucky).survived());
    }

    @Test
    @FullRun
    void aSweepRecommendsOnlyWhatPassesTheStrictCheck(@TempDir Path folder) throws IOException, SourceProblem {
        Path file = Files.writeString(folder.resolve("Risky.java"), """
            final class Risky extends node.Node {
                static final int PINGS = 1;
                record Echo(String echo) implements node.Request<EchoOk> {}
                record EchoOk(String echo) {}
                record Ping() implements node.Notice {}
                Risky() {
                    on(Ping.class, ping -> {});
                    on(Echo.class, request -> {
                        if (PINGS > 0) send(id(), new Ping());
                        return new EchoOk(PINGS == 0 && random().nextInt(400) == 0 ? "" : request.echo());
                    });
                }
            }
            """);
        var entrant = new Entrant("risky", Stage.find("1").orElseThrow(), file, Optional.of(Entrant.Header.NONE));
        NodeBuilder builder = each -> Subject.simulated(each.target(), NodeSource.read(each.file()));
        var sweep = new Sweep(entrant, builder.build(entrant), new SweepArgument("PINGS", List.of("0", "1")));
        var results = new ArrayList<Sweeps.OfAnswer>();

        sweep.measure(builder, 1, new Runs(new PrintWriter(Writer.nullWriter())), results::add);

        assertContains(results.getLast().text(Markup.TERMINAL), "but fails check", "Recommended: 1,");
    }

    private static Row row(List<String> survived, List<String> failedUnder) {
        Cost cost = Cost.of(Samples.NONE);
        return new Row(
                "", "", "", "pass", "", "", cost, survived, failedUnder, List.of(), Map.of(), null, 0, 0, false, null);
    }

    /** Stage 1 stands for the others, which take minutes. */
    @Test
    void whatIsKeptIsWhatIsMeasured() throws SourceProblem, IOException {
        var stage = Stage.find("1").orElseThrow();
        var runs = new Runs(new PrintWriter(Writer.nullWriter()));
        var rows = new ArrayList<Row>();
        for (Entrant entrant : Entrant.of(stage, Path.of(""))) {
            Row row = Scoring.QUICK.measure(
                    entrant, Subject.simulated(entrant.target(), NodeSource.read(entrant.file())), runs);
            rows.add(row);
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
