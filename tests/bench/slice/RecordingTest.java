package bench.slice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.gallery.Exhibit;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.slice.Step.Kind;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sim.event.Trace;
import testing.Matrix;
import testing.Runs;
import tools.gallery.Gallery;

class RecordingTest {
    /** Each entry of {@code ways} gets {@code value} by another way, past a decoy that is equal to it. */
    private static final String NODE = """
        import java.util.*; import java.util.stream.*; import java.util.concurrent.atomic.*; import node.*;
        final class Ways extends Node {
            record Echo(String echo) implements Request<EchoOk> {}
            record EchoOk(String echo, Map<String, Long> ways, String disk, long sum) {}
            record Pair(long first, long second) implements Request<Swapped> {}
            record Swapped(Map<String, List<Long>> byName) {}
            long field;
            long second(long first, long second) { return second; }
            Ways() {
                on(Pair.class, pair -> new Swapped(Map.of("x", List.of(pair.second(), pair.first()))));
                on(Echo.class, request -> {
                    long decoy = peers().size() + 2;
                    long value = nodes().size() + 1;
                    var ways = new TreeMap<String, Long>();
                    field = value;
                    ways.put("field", field);
                    ways.put("helper", second(decoy, value));
                    ways.put("lambda", retry(() -> value));
                    ways.put("array", new long[] {decoy, value}[1]);
                    ways.put("record", new Pair(decoy, value).second());
                    ways.put("list", new ArrayList<>(List.of(decoy, value)).subList(1, 2).get(0));
                    var map = new HashMap<>(Map.of(decoy, decoy));
                    map.entrySet();
                    map.put(decoy, value);
                    ways.put("map", map.get(decoy));
                    map.forEach((_, each) -> ways.put("forEach", each));
                    for (var entry : map.entrySet()) { ways.put("entry", entry.getValue()); }
                    for (long each : List.of(decoy, value)) { ways.put("iterator", each); }
                    var queue = new ArrayDeque<>(List.of(decoy, value));
                    queue.poll();
                    ways.put("queue", queue.poll());
                    ways.put("stream", Stream.of(new Pair(decoy, value)).map(pair -> pair.second()).toList().get(0));
                    ways.put("reference", Optional.of(new Pair(decoy, value)).map(Pair::second).orElse(decoy));
                    ways.put("atomic", new AtomicLong(value).get());
                    ways.put("parallel", Parallel.map(this, peers(), _ -> value).get(0));
                    ways.put("message", rpc(peers().get(0), new Pair(decoy, value)).byName().get("x").get(0));
                    var store = new kv.Kv<>(this, kv.Kv.LIN, Long.class);
                    store.write(id(), decoy);
                    store.cas(id(), decoy, value);
                    ways.put("store", store.read(id()).orElse(decoy));
                    var disk = new Disk(this);
                    disk.replace("file", ("" + decoy).getBytes());
                    disk.replace("file", ("" + value).getBytes());
                    return new EchoOk(request.echo(), ways, new String(disk.read("file")), value > 0 ? 1 : decoy);
                });
            }
        }
        """;

    private static final String VALUE = "nodes().size() + 1";
    private static final String DECOY = "peers().size() + 2";

    @Test
    void followsAValueAndNotItsEqual(@TempDir Path folder) throws IOException, SourceProblem {
        var program = new RecordedProgram(NodeSource.read(Files.writeString(folder.resolve("Ways.java"), NODE)));
        var trace = new Trace();
        try (Recording recording = program.record(trace)) {
            Runs.simulate(program.nodes(), Runs.trial("-w echo --node-count 2 --rate 1 --time-limit 1"), 1, trace);
            List<Step> reply = recording.steps().stream()
                    .filter(step ->
                            step.is(Kind.SENT) && StepText.expression(step).equals("echo_ok"))
                    .findFirst()
                    .orElseThrow()
                    .parts();

            List<Step> ways = reply.get(1).parts();
            assertEquals(NODE.split("ways.put").length - 1, ways.size());
            assertEquals(
                    List.of(),
                    ways.stream()
                            .filter(way -> !StepText.expression(way.origin()).equals(VALUE))
                            .map(StepText::expression)
                            .toList());
            for (Step derived : reply.subList(2, 4)) {
                List<String> slice = Slice.of(List.of(derived.origin()), 40).stream()
                        .map(reached -> StepText.expression(reached.step()))
                        .toList();
                assertTrue(slice.contains(VALUE) && !slice.contains(DECOY), slice::toString);
            }
        }
    }

    /** Leaves out the nodes whose history differs from run to run anyway. */
    static List<Exhibit> exhibits() throws SourceProblem {
        return Matrix.covering(
                Gallery.exhibits(Path.of("")).stream()
                        .filter(exhibit -> exhibit.claims().stream()
                                .noneMatch(claim -> claim.anomaly().equals(Simulation.NOT_DETERMINISTIC)))
                        .toList(),
                exhibit -> List.of(
                        Exhibit.trials(exhibit.run()).getFirst().workload().name()));
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("exhibits")
    void changesNoHistory(Exhibit exhibit) throws SourceProblem {
        Trial whole = Exhibit.trials(exhibit.run()).getFirst();
        Options options = whole.options();
        int nodes = Math.min(3, options.nodeCount());
        Trial trial = whole.with(options.scaledTo(
                nodes, options.concurrency() / options.nodeCount() * nodes, 20, Duration.ofSeconds(1)));
        NodeSource source = NodeSource.read(exhibit.file());
        Outcome plain = Runs.simulate(source.load(), trial, 1);

        var program = new RecordedProgram(source);
        Trace trace = Trace.withoutLines(0);
        try (Recording recording = program.record(trace)) {
            assertEquals(
                    plain.history(),
                    Runs.simulate(program.nodes(), trial, 1, trace).history());
            assertNotEquals(Optional.of(Recording.UNSUPPORTED), recording.problem());
        }
    }
}
