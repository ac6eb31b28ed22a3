package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import score.Sweeps;
import score.Throughput;
import testing.FullRun;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Sweeps of the rate, the options of a run in {@code score}, and the note of {@code check} on a missed rate. */
final class LoadTest {
    private static final String SLOW_REPLY = "sleep(java.time.Duration.ofMillis(100)); return new EchoOk(m.echo());";

    @TempDir
    private Path folder;

    private List<Sweeps.Row> sweep(String words, Object node) {
        Path json = folder.resolve("sweep.json");
        Check.line("score --seeds 1 " + words + " --json", json, node).passes();
        return JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .build()
                .readValue(json, Sweeps.class)
                .sweeps()
                .getFirst()
                .rows();
    }

    @Test
    void aSweepClosesInOnTheCapacityAndSkipsHigherRates() {
        List<Sweeps.Row> rows = sweep("--service-time 10 --time-limit 10 --sweep rate=40,160,1000", "1");

        assertEquals(
                List.of("40 sustained", "80 sustained", "94 sustained", "110 overloaded", "160 overloaded"),
                rows.stream()
                        .map(row -> row.value() + " " + row.load().result())
                        .toList());
        assertEquals("n0", rows.getFirst().load().busiest());
        assertEquals(0.4, rows.getFirst().load().utilisation(), 0.01);
        assertEquals(100, rows.getLast().load().achievedRate(), 3);
    }

    @Test
    void slowRepliesDoNotSlowTheRequests() throws IOException {
        Throughput load = sweep("--time-limit 2 --sweep rate=500", Check.echoNode(folder, SLOW_REPLY))
                .getFirst()
                .load();

        assertEquals("sustained", load.result());
        assertEquals(500, load.achievedRate(), 25);
        assertEquals(100, load.medianWaitMs(), 1);
    }

    @Test
    void aWaitIncludesTheTimeUntilAClientIsFree() throws IOException {
        Path node = Check.echoNode(folder, SLOW_REPLY);

        Throughput load = sweep("--concurrency 1 --time-limit 10 --sweep rate=20", node)
                .getFirst()
                .load();

        assertEquals("too few clients", load.result());
        assertEquals(10, load.achievedRate(), 0.5);
        assertTrue(load.p99WaitMs() > 1_000, load::toString);
    }

    @Test
    void aHopelessRunEndsEarly() {
        Sweeps.Row row = sweep("--service-time 10 --time-limit 1000 --sweep rate=1000", "1")
                .getFirst();

        assertEquals("overloaded", row.load().result());
        assertTrue(row.cost().ops() < 20_000, row::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        return new EchoOk("");                    | At 100 per second:
        throw new node.RpcError(11, "go away");   | errors
        """)
    void quickWrongRepliesSustainNothing(String handler, String reason) throws IOException {
        Check score = Check.line("score --seeds 1 --time-limit 1 --sweep rate=100", Check.echoNode(folder, handler));

        score.passesWith(reason);
        assertEquals(1, score.linesWith(" none ").size(), score::out);
    }

    @Test
    void theFiguresLeaveOutTheWarmUpAndTheFinalReads() {
        Sweeps.Row row = sweep("--time-limit 1 --sweep rate=200", "5a").getFirst();

        assertEquals("pass", row.verdict());
        assertEquals(160, row.cost().ops(), 2);
    }

    @Test
    void severalDesignsShareAPlotAndATable() {
        Check.line("score 1 1-text --seeds 1 --time-limit 1 --sweep rate=10,100")
                .passesWith("The highest rate that each design sustains", "not reached", "B  1-text", "--service-time");
    }

    @Test
    void theOptionsOfARunApplyToEveryKindOfScore() {
        String options = "--rate 50 --time-limit 2";
        assertEquals(
                100,
                sweep(options + " --sweep latency=5", "1").getFirst().cost().ops(),
                25);
        Check score = Check.line("score --compare 1,1-text --seeds 1 --fault-seeds 1 --service-time 50 --time-limit 2");

        score.passesWith("with --service-time 50");
        assertTrue(score.linesWith("client wait (ms)").getLast().matches(".* 5\\d\\.\\d +5\\d\\.\\d *"), score::out);
    }

    @Test
    void checkSaysWhyItMissedTheRate() throws IOException {
        String check = "check --rate 100 --time-limit 2 --seed 1";
        Check.line(check, Check.echoNode(folder, SLOW_REPLY)).passesWith("of the 200 operations", "--concurrency");
        assertContains(
                Check.line(check + " 1 --service-time 50 --concurrency 4").out().replaceAll("\\s+", " "),
                "n0 was busy");
        Check.line(check + " 1").passes().omits("--rate asks");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        check 1 --service-time -1                        | between 0 and 1000
        check 1 --service-time 1e9                       | between 0 and 1000
        check 1 --service-time NaN                       | between 0 and 1000
        check 1 --service-time 1e-9                      | at least 0.001
        check 1 --service-time 1 --processes             | only in the simulator
        check 1 --service-time 1 --search                | Remove it, or --service-time
        maelstrom 1 --service-time 1                     | Maelstrom has no --service-time
        score 1 --service-time 1 --processes             | only in the simulator
        score 1 --sweep rate=10..9999999                 | between 0 and 1000000
        score 1 --sweep rate=100000 --time-limit 60      | shorter --time-limit
        score 1 --sweep rate=10 --rate 5                 | leave out --rate
        score 1 --topology line                          | does not apply
        score 1 --keep --rate 5                          | leave out --rate
        """)
    void whatCannotRunIsRefused(String words, String reason) {
        Check.line(words).isRefusedWith(reason);
    }

    /** The whole path of a request, beside {@code ServiceQueueTest}. The network adds 0.3 ms to the service time. */
    @Tag("long")
    @FullRun
    @ParameterizedTest
    @ValueSource(ints = {30, 60, 90})
    void anEchoNodeWaitsAsQueueingTheorySays(int rate) {
        Sweeps.Row row = sweep("--service-time 10 --time-limit 10000 --sweep rate=" + rate, "1")
                .getFirst();

        double utilisation = rate / 100.0;
        double expected = 10 + 10 * utilisation / (2 * (1 - utilisation));
        assertEquals(expected, row.cost().waitMs(), 0.05 * expected);
    }
}
