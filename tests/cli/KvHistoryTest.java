package cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** History files of the workload kv. */
final class KvHistoryTest {
    private static final String WITH_KEY_FIELDS = """
        {:process 0, :type :invoke, :f :append, :key "k", :value "a"}
        {:process 1, :type :invoke, :f :append, :key "k", :value "b"}
        {:process 0, :type :ok, :f :append, :key "k", :value "a"}
        {:process 1, :type :ok, :f :append, :key "k", :value "b"}
        {:process 0, :type :invoke, :f :get, :key "k", :value nil}
        {:process 0, :type :ok, :f :get, :key "k", :value %s}
        """;

    @TempDir
    Path folder;

    private String fileThatReads(String value) throws IOException {
        return Files.writeString(folder.resolve("two.edn"), WITH_KEY_FIELDS.formatted(value))
                .toString();
    }

    @Test
    void judgesPorcupinesFormat() throws IOException {
        Check.run("judge", "kv", fileThatReads("\"ba\"")).passes();
        String lost = Check.run("judge", "kv", fileThatReads("\"b\"")).out();
        assertTrue(lost.startsWith("kv: fail") && lost.contains("line 1 to line 3: Append[key=k, value=a]"), lost);
        String malformed = Check.run("judge", "kv", fileThatReads("7")).err();
        assertTrue(malformed.contains("line 6: the :value of :get is 7"), malformed);
    }

    /** A get that misses a put begins at the instant when the put ends. */
    private Check judgeTie(String index, int getEnds) throws IOException {
        String history = """
            {:process 0, :type :invoke, :f :put, :value ["k" "a"], :time 0 %s}
            {:process 0, :type :ok, :f :put, :value ["k" "a"], :time 10}
            {:process 1, :type :invoke, :f :get, :value "k", :time 10}
            {:process 1, :type :ok, :f :get, :value ["k" ""], :time %d}
            """.formatted(index, getEnds);
        return Check.run(
                "judge",
                "kv",
                Files.writeString(folder.resolve("tie.edn"), history).toString());
    }

    @Test
    void timesOrderAFileWithoutAnIndex() throws IOException {
        judgeTie("", 20).passes();
        assertTrue(judgeTie(":index 0", 20).out().startsWith("kv: fail"));
        judgeTie("", 9).isRefusedForItsInputWith("line 4: ", ":time is 9 here, and 10 there");
    }

    @Test
    @Tag("long")
    void measuresAFileAndOneTenTimesAsLong() throws IOException {
        String table = Check.run("bench-judge", "--here", "--seconds=0", fileThatReads("\"ab\""))
                .out();
        assertTrue(table.contains("two: pass") && table.contains("two x10, no hints: pass"), table);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"run.edn", "run.jsonl"})
    void readsWhatCheckWrites(String name) {
        String file = folder.resolve(name).toString();
        Check.run(
                        "check",
                        "tests/gallery/nodes/kv-primary.java",
                        "-w",
                        "kv",
                        "--rate=50",
                        "--seed=1",
                        "--history",
                        file)
                .passes();
        Check.run("judge", "kv", file).passes();
    }
}
