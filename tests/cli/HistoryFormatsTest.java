package cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.edn.HistoryReader;
import bench.edn.Recorded;
import bench.history.BadHistory;
import bench.history.History;
import bench.history.Installation;
import bench.history.Op;
import bench.report.HistoryFile;
import bench.support.ExitCodes;
import bench.workload.Workloads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import node.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.CommandResult;
import testing.Jvm;
import text.Utf8;

/** {@code judge} reads histories in the forms that other tools and people write. */
final class HistoryFormatsTest {
    private static final String STALE_READ_AS_JSON_LINES = """
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":0,"type":"ok","f":"write","value":1,"error":null}
        {"process":0,"type":"invoke","f":"write","value":2}
        {"process":0,"type":"ok","f":"write","value":2}
        {"process":"nemesis","type":"info","f":"start"}
        {"process":1,"type":"invoke","f":"read","value":null}
        {"process":1,"type":"ok","f":"read","value":1}
        """;

    private static final String STALE_READ = "process 1's read of 1, from line 6 to line 7, cannot be linearized";

    @TempDir
    private Path folder;

    private Check judge(String name, String history, String... options) throws IOException {
        return Check.judge(name, Files.writeString(folder.resolve("history"), history), options);
    }

    @Test
    void withoutTimesTheOutputNamesLines() throws IOException {
        var json = folder.resolve("result.json");
        var judged = judge("broadcast", """
            {:process 0, :type :invoke, :f :broadcast, :value 1}
            {:process 0, :type :ok, :f :broadcast, :value 1}
            {:process 0, :type :invoke, :f :broadcast, :value 2}
            {:process 0, :type :ok, :f :broadcast, :value 2}
            {:process 1, :type :invoke, :f :read}
            {:process 1, :type :ok, :value [2]}
            """, "--json", json.toString());
        judged.failsWith("acknowledged to process 0 at line 2", "by process 1 at line 5", "  line 1  process 0");
        assertFalse(judged.out().contains("ms"), judged.out());
        var result = Json.MAPPER.readTree(Files.readString(json));
        assertTrue(result.get("stable_latency_ms").isNull());
        assertTrue(result.get("story").get(0).get("time_ms").isNull());
    }

    @Test
    void aReadMayOmitItsResultInAnInvocation() throws IOException {
        var history = """
            [{:process 7, :type :invoke, :value [[:r :x] [:append :y 1]]}
             {:process 7, :type :ok, :value [[:r :x [2]] [:append :y 1]]}
             {:process 8, :type :invoke, :value [[:r :y]]}
             {:process 8, :type :ok, :value [[:r :y [1]]]}
             {:process 8, :type :invoke, :value [[:append :x 2]]}
             {:process 8, :type :ok, :value [[:append :x 2]]}]
            """;
        judge("txn-list-append", history, "--consistency-models", "strong-session-snapshot-isolation")
                .failsWith("G1c-process (1)");
        judge("txn-list-append", history.replace("[:r :y [1]]", "[:r :y]"))
                .isRefusedForItsInputWith("line 4: the :value of :txn");
    }

    @Test
    void withoutProcessesACompletionMustMatchOneInvocation() throws IOException {
        var overlapping = """
            {:type :invoke, :f :write, :value 1}
            {:type :invoke, :f :read}
            {:type :ok, :f :read, :value 1}
            {:type :ok, :f :write, :value 1}
            """;
        judge("cas-register", overlapping).passes();
        judge("cas-register", overlapping.replace(":read, :value 1", ":read, :value 2"))
                .failsWith("a client's read of 2", "the history has no :process");
        judge("cas-register", "{:type :invoke, :f :read}\n" + overlapping)
                .isRefusedForItsInputWith("line 4: this event could complete the invocation on line 1 or the one on");
        judge("cas-register", overlapping + "{:type :invoke, :f :read, :process 1}")
                .isRefusedForItsInputWith("line 5", "give a process for every event or for none");
    }

    @Test
    void transactionsMayOmitTheirInvocations() throws IOException {
        var history = """
            {:process 0, :type :ok, :value [[:append :x 1]]}
            {:process 1, :type :ok, :value [[:r :x nil]]}
            {:process 2, :type :ok, :value [[:r :x [1]]]}
            """;
        judge("list-append", history, "--consistency-models", "serializable").passes();
        judge("list-append", history).failsWith("has no invocations", "completed before T");
        judge("list-append", history + "{:process 2, :type :invoke, :value []}")
                .isRefusedForItsInputWith("line 1: the history starts with a completion");
    }

    @Test
    void jsonIsLinesOrOneArray() throws IOException {
        var events = STALE_READ_AS_JSON_LINES.lines().toList();
        judge("cas-register", STALE_READ_AS_JSON_LINES).failsWith(STALE_READ);
        judge("cas-register", "\uFEFF[ " + String.join(",\r\n", events) + "]").failsWith(STALE_READ);
        judge("cas-register", "[" + String.join(",", events) + "]").failsWith("read of 1, from line 1:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "ISO-8859-1"})
    void anotherEncodingIsNamedAsTheCause(Charset encoding) throws IOException {
        String padding = "\n".repeat(30_000); // so that the parser meets the accent, and not the search for the format
        for (String history : List.of("{" + padding + ":f :caf\u00e9}", "{\"f\":" + padding + "\"caf\u00e9 noir\"}")) {
            Path file = Files.writeString(folder.resolve("my history"), history, encoding);
            Check.judge("cas-register", file).isRefusedForItsInputWith("my history: " + Utf8.OTHER_ENCODING);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"type\":", "{\"type\":\"ok\",\"type\":\"fail\"}", "{\"type\":ok}", "]"})
    void brokenJsonIsRefusedWithItsLine(String line) throws IOException {
        judge("cas-register", STALE_READ_AS_JSON_LINES + line).isRefusedForItsInputWith("line 8", "not valid JSON");
    }

    @Test
    void aTruncatedArrayIsRefused() throws IOException {
        judge("cas-register", "[" + String.join(",\n", STALE_READ_AS_JSON_LINES.split("\n")))
                .isRefusedForItsInputWith("line 7", "truncated");
    }

    @ParameterizedTest
    @CsvSource({
        "echo-good, echo",
        "ids-dup, unique-ids",
        "broadcast-lost, broadcast",
        "gset-lost, g-set",
        "counter-opbased, g-counter",
        "pn-max, pn-counter",
        "kafka-skip, kafka",
        "linkv-stale, lin-kv",
        "append-abort, txn-list-append",
        "rw-abort, txn-rw-register"
    })
    void ourJsonLinesKeepTheWholeHistory(String run, String workload) throws IOException {
        var notation = Workloads.named(workload).notation();
        History<?> original;
        try (var bytes = Files.newInputStream(Recorded.path(run))) {
            original = HistoryReader.read(bytes, notation).history();
        }
        var json = new StringWriter();
        HistoryFile.write(original, json);
        var copy = HistoryReader.read(new ByteArrayInputStream(json.toString().getBytes(UTF_8)), notation)
                .history();
        assertEquals(original.finalPhase(), copy.finalPhase());
        assertEquals(content(original), content(copy));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 11})
    void ourJsonLinesKeepInstalledWritesWithoutAddingLines(int count) throws IOException {
        List<Installation> installations = LongStream.range(0, count)
                .mapToObj(i -> new Installation("n" + i % 2, i, i == 0 ? null : List.of(i, "x")))
                .toList();
        String timed = STALE_READ_AS_JSON_LINES.replace("{", "{\"time\":0,");
        History<?> original = readRegisters(timed).with(installations);

        var json = new StringWriter();
        HistoryFile.write(original, json);

        History<?> copy = readRegisters(json.toString());
        assertEquals(installations, copy.installations());
        assertEquals(content(original), content(copy));
        assertEquals(original.ops().size(), json.toString().lines().count());
        assertEquals(count > 0, json.toString().contains("installed_writes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "[7]", "[[\"n0\", 1]]", "[[0, 1, 2]]"})
    void malformedInstalledWritesAreRefused(String writes) {
        String json = STALE_READ_AS_JSON_LINES.replaceFirst("\\{", "{\"installed_writes\": " + writes + ", ");

        String message =
                assertThrows(BadHistory.class, () -> readRegisters(json)).getMessage();

        assertTrue(message.matches("line 1: :installed_writes is .*; it must be a list of .node key value."), message);
    }

    private static History<?> readRegisters(String json) throws IOException {
        var bytes = new ByteArrayInputStream(json.getBytes(UTF_8));
        return HistoryReader.read(bytes, Workloads.named("lin-kv").notation()).history();
    }

    private static List<?> content(History<?> history) {
        return history.ops().stream().map(HistoryFormatsTest::content).toList();
    }

    private static List<?> content(Op<?> op) {
        return Arrays.asList(op.timeNanos(), op.process(), op.type(), op.action(), op.error());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "echo", "echo/latest"})
    void aFolderStandsForItsLatestRun(String given) throws IOException {
        var run = Files.createDirectories(folder.resolve("my store/echo/latest"));
        Files.copy(Recorded.path("echo-good"), run.resolve("history.edn.gz"));
        Check.judge("echo", folder.resolve("my store").resolve(given)).passes();
    }

    @Test
    void aDashIsStandardInput() throws IOException {
        Path history = Files.writeString(folder.resolve("piped.jsonl"), STALE_READ_AS_JSON_LINES);
        var judge = new ProcessBuilder(Jvm.command(Bench.class, "judge", "cas-register", "-"));
        CommandResult.of(judge.redirectInput(history.toFile())).assertExitsWith(ExitCodes.FAIL, STALE_READ);
    }
}
