package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.plan.RunKind;
import bench.run.Stage;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.task.Conditions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.EditedSolution;
import testing.Matrix;

/**
 * Each node has one constant, a timeout or the time after which it gives up. It fails if that covers half of its task's
 * longest delay or partition, and passes if it covers all of it.
 */
@Tag("long")
class HalfBoundsTest {
    private static final String CONSTANT = "java.time.Duration.ofMillis(BOUND)";
    private static final String STAR = "tests/tasks/nodes/broadcast-suspects.java";
    private static final String RETRY_BATCH = "go(() -> retry(() -> rpc(peer, batch)));";

    /** Covers the time that a message takes even without latency. */
    private static final long MARGIN_MILLIS = 10;

    /** Covers the last attempt, which begins before the partition heals. */
    private static final long PARTITION_MARGIN_MILLIS = 2_000;

    private static final long SEEDS_PER_BLOCK = 1_000;

    /** A compare-and-set whose timeout is the constant. */
    private static final String IMPATIENT_CAS = """
        record Cas(String key, Object from, Object to, boolean createIfNotExists) implements Request<CasOk> {}
        record CasOk() {}
        boolean cas(String store, String key, Object from, Object to) {
            try {
                rpc(store, new Cas(key, from, to, true), %s);
                return true;
            } catch (node.RpcError e) {
                if (e.code() == node.RpcError.PRECONDITION_FAILED) {
                    return false;
                }
                throw e;
            }
        }
        """.formatted(CONSTANT).replace("Request<", "node.Request<");

    @TempDir
    private Path folder;

    /** @param kind the runs that reach its bound */
    record Bounded(String stage, String name, RunKind kind, EditedSolution node) {
        /** Returns the constant that just copes with this share of the bound. */
        long millis(double share) {
            Conditions conditions = Stage.taskOf(stage).conditions();
            if (kind == RunKind.LONG_PARTITION) {
                return Math.round(share * conditions.longestPartition().toMillis()) + PARTITION_MARGIN_MILLIS;
            }
            double latency =
                    Stage.find(stage).orElseThrow().lastOfficialRun().options().latencyMillis();
            return Math.round(2 * (latency + share * conditions.longestDelay().toMillis())) + MARGIN_MILLIS;
        }

        @Override
        public String toString() {
            return stage + " " + name;
        }
    }

    static List<Bounded> nodes() throws SourceProblem {
        var nodes = new ArrayList<Bounded>();
        EditedSolution star = EditedSolution.ofFile(STAR);
        add(
                nodes,
                "3b 3c 3d 3e",
                "suspects a neighbour",
                RunKind.SLOW,
                star.replacing("Duration.ofMillis(1000)", CONSTANT));
        add(
                nodes,
                "3c 3d 3e",
                "gives a batch up",
                RunKind.LONG_PARTITION,
                star.replacing("Duration.ofDays(1)", CONSTANT));
        add(nodes, "4", "retries its store", RunKind.SLOW, counterInStore());
        add(nodes, "4", "asks its peers", RunKind.SLOW, counterThatAsks());
        add(nodes, "4", "gives its total up", RunKind.LONG_PARTITION, counterThatResends());
        add(nodes, "5a 5b 5c", "waits for its store", RunKind.SLOW, logInStore());
        add(
                nodes,
                "5b 5c",
                "waits for the owner",
                RunKind.SLOW,
                EditedSolution.ofFile("challenges/variants/5c-owners.java")
                        .replacing("Duration.ofSeconds(3)", CONSTANT));
        add(nodes, "6a", "saves each transaction", RunKind.SLOW, savedTransactions());
        add(nodes, "6b 6c", "sends one batch at a time", RunKind.SLOW, oneBatchAtATime());
        add(
                nodes,
                "6b 6c",
                "gives a batch up",
                RunKind.LONG_PARTITION,
                replicas().replacing(RETRY_BATCH, resending("rpc(peer, batch)")));
        return Matrix.named(nodes, "4 asks", "4 gives");
    }

    private static void add(List<Bounded> nodes, String stages, String name, RunKind kind, EditedSolution node) {
        List.of(stages.split(" ")).forEach(stage -> nodes.add(new Bounded(stage, name, kind, node)));
    }

    private static EditedSolution counterInStore() throws SourceProblem {
        return EditedSolution.ofFile("challenges/4.java")
                .replacing("slots.casOrCreate(id(), ownSlot, updated)", "cas(Kv.SEQ, id(), ownSlot, updated)")
                .replacing("    long total() {", IMPATIENT_CAS + "long total() {");
    }

    /** Its reads fall back to the last sum that a peer has sent. */
    private static EditedSolution counterThatAsks() throws SourceProblem {
        return EditedSolution.ofFile("challenges/variants/4-own-sum-once.java")
                .replacing("for (var peer : peers()) send(peer, new Sum(sums.get(id())));", "")
                .replacing("    OwnSumNode() {", """
                    record Get() implements node.Request<Sum> {}
                    OwnSumNode() {
                        on(Get.class, _ -> new Sum(sums.getOrDefault(id(), 0L)));
                    """)
                .replacing("return total(sums);", """
                    for (String peer : peers()) {
                        try {
                            sums.merge(peer, rpc(peer, new Get(), %s).sum(), Math::max);
                        } catch (node.RpcError _) {
                        }
                    }
                    return total(sums);
                    """.formatted(CONSTANT));
    }

    /** Any later add repairs what it has given up, so only a long partition with few adds catches it. */
    private static EditedSolution counterThatResends() throws SourceProblem {
        return EditedSolution.ofFile("challenges/variants/4-own-sum-once.java")
                .replacing(
                        "record Sum(long sum) implements Notice {}",
                        "record Sum(long sum) implements node.Request<SumOk> {} record SumOk() {}")
                .replacing("m.sum(), Math::max);", "m.sum(), Math::max); return new SumOk();")
                .replacing("send(peer, new Sum(sums.get(id())));", resending("rpc(peer, new Sum(sums.get(id())))"));
    }

    private static EditedSolution logInStore() throws SourceProblem {
        return EditedSolution.ofFile("challenges/variants/5b-list-cas.java")
                .replacing("lists.casOrCreate(", "cas(Kv.LIN, ")
                .replacing("private List<JsonNode> readList", IMPATIENT_CAS + "private List<JsonNode> readList");
    }

    private static EditedSolution replicas() throws SourceProblem {
        return EditedSolution.ofFile("challenges/6b.java");
    }

    private static EditedSolution savedTransactions() throws SourceProblem {
        return replicas()
                .replacing("private void flush", IMPATIENT_CAS + "private void flush")
                .replacing("commit(buffer);", "commit(buffer); cas(\"lin-kv\", \"txn \" + clock, results, results);");
    }

    private static EditedSolution oneBatchAtATime() throws SourceProblem {
        return replicas()
                .replacing("private long clock;", "private long clock; private boolean isSending;")
                .replacing("outbox.isEmpty()", "outbox.isEmpty() || isSending")
                .replacing(
                        RETRY_BATCH,
                        "isSending = true; go(() -> { retry(() -> rpc(peer, batch, " + CONSTANT
                                + ")); isSending = false; });");
    }

    private static String resending(String call) {
        return """
            go(() -> {
                var deadline = now().plus(%s);
                while (now().isBefore(deadline)) {
                    try {
                        %s;
                        return;
                    } catch (node.RpcError _) {
                    }
                }
            });
            """.formatted(CONSTANT, call);
    }

    /** The first block has the seeds of a check, and must catch it. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("nodes")
    void halfOfTheBoundFailsInNineOfTenBlocksOfSeeds(Bounded node) throws IOException, SourceProblem {
        Plan plan = plan(node, 0.5);
        int blocks = Matrix.isFullRun() ? 10 : 0;

        long caught = IntStream.rangeClosed(1, blocks)
                .filter(block -> verdict(plan, node.kind(), block) == Verdict.FAIL)
                .count();

        assertEquals(Verdict.FAIL, verdict(plan, node.kind(), 0));
        assertTrue(caught >= 0.9 * blocks, caught + " of " + blocks);
    }

    /** The gate makes only the runs that reach the bound. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("nodes")
    void theWholeBoundPasses(Bounded node) throws IOException, SourceProblem {
        Plan plan = plan(node, 1);

        CheckResult result = Checks.run(Matrix.isFullRun() ? plan : only(plan, node.kind(), 0), Monitor.silent());

        assertEquals(Verdict.PASS, result.verdict(), result.anomalies()::toString);
    }

    private Plan plan(Bounded node, double share) throws IOException, SourceProblem {
        Path file = node.node()
                .replacing("BOUND", Long.toString(node.millis(share)))
                .writeTo(folder);
        var target = new Target("Mine.java", file, Stage.find(node.stage()));
        return Plan.of(CheckRequest.of(Subject.simulated(target, NodeSource.read(file)), List.of())
                .strict());
    }

    private static Verdict verdict(Plan plan, RunKind kind, int block) {
        return Checks.run(only(plan, kind, block), Monitor.silent()).verdict();
    }

    private static Plan only(Plan plan, RunKind kind, int block) {
        return new Plan(
                plan.request(),
                plan.batches().stream()
                        .filter(batch -> batch.series().row().kind() == kind)
                        .map(batch -> batch.shiftedBy(block * SEEDS_PER_BLOCK))
                        .toList());
    }
}
