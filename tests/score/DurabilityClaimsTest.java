package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import bench.check.Subject;
import bench.run.Durability;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A score claims a guarantee only after runs that could have broken it. */
final class DurabilityClaimsTest {
    private static final List<String> CRASH = List.of("crash");

    /** Acknowledges a value once its write is sent. A value that arrives during that write is only in memory. */
    private static final String WRITES_BEHIND = """
        import java.time.Duration;
        import java.util.*;
        import tools.jackson.core.type.TypeReference;

        final class WritesBehind extends node.Node {
            record Topology() implements node.Request<TopologyOk> {}
            record TopologyOk() {}
            record Broadcast(long message) implements node.Request<BroadcastOk> {}
            record BroadcastOk() {}
            record Read() implements node.Request<ReadOk> {}
            record ReadOk(List<Long> messages) {}

            final kv.Kv<List<Long>> store = new kv.Kv<>(this, kv.Kv.LIN, new TypeReference<List<Long>>() {});
            List<Long> values;
            int saved;
            boolean isSaving;

            WritesBehind() {
                on(Topology.class, request -> new TopologyOk());
                on(Read.class, request -> new ReadOk(values()));
                on(Broadcast.class, request -> {
                    values().add(request.message());
                    after(Duration.ZERO, this::save);
                    return new BroadcastOk();
                });
            }

            List<Long> values() {
                if (values == null) {
                    var stored = retry(() -> store.read("values")).orElse(List.of());
                    values = values == null ? new ArrayList<>(stored) : values;
                }
                return values;
            }

            void save() {
                while (!isSaving && saved < values.size()) {
                    isSaving = true;
                    saved = values.size();
                    store.write("values", List.copyOf(values));
                    isSaving = false;
                }
            }
        }
        """;

    @Test
    void aLossThatTakesASlowStoreRefutesDurability(@TempDir Path folder) throws IOException, SourceProblem {
        Path file = Files.writeString(folder.resolve("WritesBehind.java"), WRITES_BEHIND);
        Stage stage = Stage.find("3a").orElseThrow();
        var entrant = new Entrant("behind", stage, file, Optional.of(Entrant.Header.NONE));
        Subject subject = Subject.simulated(entrant.target(), NodeSource.read(file));
        assertEquals(
                Optional.of(Durability.ALL_CRASH),
                Durability.of(subject.simulator().orElseThrow().nodes(), stage.lastOfficialRun()));

        Row row = Scoring.QUICK.measure(entrant, subject, new Runs(new PrintWriter(Writer.nullWriter())));

        assertEquals("pass", row.verdict());
        assertEquals(Durability.NONE, row.durability());
    }

    @Test
    void theExperimentAloneClaimsNothing() {
        assertNull(row("fail", List.of(), List.of(), Durability.ALL_CRASH).durability());
        assertNull(row("pass", List.of("loss"), List.of(), Durability.ALL_CRASH).durability());
        assertNull(row("fail", CRASH, List.of(), Durability.ONE_CRASH).durability());
        assertEquals(
                Durability.ALL_CRASH,
                row("pass", CRASH, List.of(), Durability.ALL_CRASH).durability());
    }

    @Test
    void eitherTheExperimentOrACrashRefutesDurability() {
        assertEquals(
                Durability.NONE,
                row("fail", List.of(), List.of(), Durability.NONE).durability());
        assertEquals(
                Durability.NONE,
                row("pass", List.of(), CRASH, Durability.ALL_CRASH).durability());
    }

    @Test
    void anUntriedDesignIsNotCalledLossy() {
        Row durable = row("pass", CRASH, List.of(), Durability.ALL_CRASH);

        assertEquals("", Guarantees.givenUp("It", row("pass", List.of(), List.of(), null), durable));
    }

    @Test
    void anUntriedDesignBeatsNoneUnderFaults() {
        Row untried = row("pass", List.of(), List.of(), null);
        Row tried = row("pass", List.of("loss"), CRASH, null);

        assertEquals(List.of(untried, tried.onFront()), Front.mark(List.of(untried, tried)));
    }

    private static Row row(String verdict, List<String> survived, List<String> failed, Durability durability) {
        Cost cost = Cost.of(Samples.NONE);
        return new Row(
                "",
                "",
                "",
                verdict,
                "",
                "",
                cost,
                survived,
                failed,
                List.of(),
                Map.of(),
                durability,
                0,
                0,
                false,
                null);
    }
}
