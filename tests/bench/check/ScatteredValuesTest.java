package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.plan.RunKind;
import bench.run.Simulation;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Numbering;
import bench.workload.Options;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A plain check fails a node that relies on a habit of Maelstrom's keys and values. */
class ScatteredValuesTest {
    private static final class Echoes extends Node {
        record Echo(String echo) implements Request<EchoOk> {}

        record EchoOk(String echo) {}

        Echoes(UnaryOperator<String> copy) {
            on(Echo.class, request -> new EchoOk(copy.apply(request.echo())));
        }
    }

    private static final class Broadcasts extends Node {
        record Topology() implements Request<TopologyOk> {}

        record TopologyOk() {}

        record Broadcast(long message) implements Request<BroadcastOk> {}

        record BroadcastOk() {}

        record Read() implements Request<ReadOk> {}

        record ReadOk(List<Long> messages) {}

        Broadcasts(BiConsumer<List<Long>, Long> add) {
            var seen = new ArrayList<Long>();
            on(Topology.class, _ -> new TopologyOk());
            on(Read.class, _ -> new ReadOk(seen));
            on(Broadcast.class, request -> {
                add.accept(seen, request.message());
                return new BroadcastOk();
            });
        }
    }

    private static final class Counter extends Node {
        record Add(long delta) implements Request<AddOk> {}

        record AddOk() {}

        record Read() implements Request<ReadOk> {}

        record ReadOk(long value) {}

        private long sum;

        Counter(LongUnaryOperator copy) {
            on(Read.class, _ -> new ReadOk(sum));
            on(Add.class, request -> {
                sum += copy.applyAsLong(request.delta());
                return new AddOk();
            });
        }
    }

    private static final class Logs extends Node {
        record Send(String key, long msg) implements Request<SendOk> {}

        record SendOk(long offset) {}

        record Poll(Map<String, Integer> offsets) implements Request<PollOk> {}

        record PollOk(Map<String, List<List<Long>>> msgs) {}

        record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

        record CommitOffsetsOk() {}

        record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

        record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

        /** By slot and offset. */
        private final Map<Long, TreeMap<Long, Long>> logs = new HashMap<>();

        private final Map<String, Long> committed = new TreeMap<>();
        private final LongUnaryOperator slotOfKey;

        /** @param offsetOf is given the log's length and the message */
        Logs(LongUnaryOperator slotOfKey, BinaryOperator<Long> offsetOf) {
            this.slotOfKey = slotOfKey;
            on(Send.class, request -> {
                TreeMap<Long, Long> log = logOf(request.key());
                long offset = offsetOf.apply((long) log.size(), request.msg());
                log.put(offset, request.msg());
                return new SendOk(offset);
            });
            on(Poll.class, request -> {
                var pages = new TreeMap<String, List<List<Long>>>();
                request.offsets().forEach((key, from) -> pages.put(key, page(key, from)));
                return new PollOk(pages);
            });
            on(CommitOffsets.class, request -> {
                request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
                return new CommitOffsetsOk();
            });
            on(ListCommittedOffsets.class, request -> {
                var offsets = new TreeMap<>(committed);
                offsets.keySet().retainAll(request.keys());
                return new ListCommittedOffsetsOk(offsets);
            });
        }

        private TreeMap<Long, Long> logOf(String key) {
            return logs.computeIfAbsent(slotOfKey.applyAsLong(Long.parseLong(key)), _ -> new TreeMap<>());
        }

        private List<List<Long>> page(String key, long from) {
            return logOf(key).tailMap(from).entrySet().stream()
                    .map(entry -> List.of(entry.getKey(), entry.getValue()))
                    .toList();
        }
    }

    private static final class Registers extends Node {
        record Txn(List<List<Object>> txn) implements Request<TxnOk> {}

        record TxnOk(List<List<Object>> txn) {}

        /** @param written is given the key's old value, or 0, and the new one. It returns null to remove the key. */
        Registers(LongUnaryOperator slotOfKey, BinaryOperator<Long> written) {
            var values = new HashMap<Long, Long>();
            on(Txn.class, request -> {
                for (List<Object> step : request.txn()) {
                    long slot = slotOfKey.applyAsLong(((Number) step.get(1)).longValue());
                    if (step.get(2) instanceof Number value) {
                        values.put(slot, written.apply(values.getOrDefault(slot, 0L), value.longValue()));
                    } else {
                        step.set(2, values.get(slot));
                    }
                }
                return new TxnOk(request.txn());
            });
        }
    }

    private record Habit(String stage, String name, Supplier<Node> node) {
        @Override
        public String toString() {
            return stage + ": " + name;
        }
    }

    static List<Habit> habits() {
        LongUnaryOperator itself = key -> key;
        LongUnaryOperator inArray = key -> Math.min(key, 9_999);
        return List.of(
                new Habit(
                        "1",
                        "a text is short",
                        () -> new Echoes(text -> text.substring(0, Math.min(16, text.length())))),
                new Habit("1", "a text has no quote", () -> new Echoes(text -> text.replace("\"", ""))),
                new Habit(
                        "3a",
                        "a value is its position",
                        () -> new Broadcasts((seen, _) -> seen.add((long) seen.size()))),
                new Habit("3a", "values ascend", () -> new Broadcasts(ScatteredValuesTest::addIfHighest)),
                new Habit("3a", "values are small", () -> new Broadcasts((seen, value) -> seen.add(value % 65_536))),
                new Habit("4", "a delta is small", () -> new Counter(delta -> (byte) delta)),
                new Habit("5a", "messages ascend", () -> new Logs(itself, (_, message) -> message)),
                new Habit("5a", "keys are small", () -> new Logs(inArray, (length, _) -> length)),
                new Habit("6a", "the latest write is the highest", () -> new Registers(itself, Math::max)),
                new Habit("6a", "no value is 0", () -> new Registers(itself, (_, value) -> value == 0 ? null : value)),
                new Habit("6a", "all keys get the same values", () -> new Registers(itself, (old, _) -> old + 1)),
                new Habit("6a", "keys are small", () -> new Registers(inArray, (_, value) -> value)));
    }

    private static void addIfHighest(List<Long> seen, long value) {
        if (seen.isEmpty() || value > Collections.max(seen)) {
            seen.add(value);
        }
    }

    /** Planning runs nothing, so the runners need no node. */
    private static Plan plan(String stage, boolean isSimulated) {
        Runner runner = isSimulated ? new SimulatedRunner(null, null) : (_, _, _) -> Optional.empty();
        return Plan.of(CheckRequest.of(new Subject(Target.named(stage), runner), List.of()));
    }

    private record Planned(RunKind kind, Trial trial, long seed) {}

    private static List<Planned> scatteredRuns(String stage, boolean isSimulated) {
        return plan(stage, isSimulated).batches().stream()
                .flatMap(batch -> batch.seeds().stream()
                        .map(seed -> new Planned(
                                batch.series().row().kind(), batch.series().trial(seed), seed)))
                .filter(run -> run.trial().options().numbering() == Numbering.SCATTERED)
                .toList();
    }

    /** These nodes share nothing, and a lone client's requests arrive in order. So each runs alone, with one client. */
    private static boolean fails(Habit habit, Planned run, UnaryOperator<Options> change) {
        Options options = run.trial().options();
        Trial alone = run.trial().with(change.apply(options.scaledTo(1, 1, options.rate(), options.timeLimit())));
        return new Simulation(habit.node(), alone, run.seed()).run().verdict() == Verdict.FAIL;
    }

    @ParameterizedTest
    @MethodSource("habits")
    void aSmallRunBreaksTheHabit(Habit habit) {
        Planned failing = scatteredRuns(habit.stage(), true).stream()
                .filter(run -> run.kind() == RunKind.SMALL && fails(habit, run, options -> options))
                .findFirst()
                .orElseThrow();

        assertFalse(fails(habit, failing, Options::withRegularValues));
    }

    static List<String> stagesWithValues() {
        return Stage.ALL.stream()
                .map(Stage::id)
                .filter(stage -> !List.of("2", "8a").contains(stage))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("stagesWithValues")
    void nodesAndProgramsGetScatteredValuesButNotInAnOfficialRun(String stage) {
        for (boolean isSimulated : List.of(true, false)) {
            List<Planned> runs = scatteredRuns(stage, isSimulated);

            assertFalse(runs.isEmpty());
            assertTrue(runs.stream().noneMatch(run -> run.kind().canPass()));
        }
    }

    @Test
    @Tag("long")
    void aFailureReplaysAndMentionsScatteredValuesOnlyIfItNeedsThem(@TempDir Path folder)
            throws IOException, SourceProblem {
        Path file = Files.writeString(folder.resolve("3a-index.java"), """
            import java.util.*;
            import node.Request;

            final class Index extends node.Node {
                record Topology() implements Request<TopologyOk> {}
                record TopologyOk() {}
                record Broadcast(int message) implements Request<BroadcastOk> {}
                record BroadcastOk() {}
                record Read() implements Request<ReadOk> {}
                record ReadOk(List<Integer> messages) {}

                final List<Integer> seen = new ArrayList<>();

                Index() {
                    on(Topology.class, _ -> new TopologyOk());
                    on(Read.class, _ -> new ReadOk(seen));
                    on(Broadcast.class, _ -> {
                        seen.add(seen.size());
                        return new BroadcastOk();
                    });
                }
            }
            """);
        String note = "The task does not promise the small, regular keys and values";
        Subject subject = Subject.simulated(Target.named(file.toString()), NodeSource.read(file));

        Run failed =
                Checks.run(CheckRequest.of(subject, List.of())).firstFailure().orElseThrow();
        Check replay = Check.line(failed.options().replayCommand("check", failed.seed()), file);
        Check otherBug = Check.line("check tests/gallery/nodes/3b-one-hop.java --values scattered --seed 1");

        assertEquals(List.of(1, 1), List.of(replay.exit(), otherBug.exit()));
        assertContains(replay.out().replaceAll("\\s+", " "), "scattered values, which the task allows", note);
        assertFalse(otherBug.out().replaceAll("\\s+", " ").contains(note), otherBug::out);
    }
}
