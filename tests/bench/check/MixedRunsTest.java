package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.plan.RunKind;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.task.Conditions;
import bench.workload.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.EditedSolution;

/** The mixed runs meet several bounds of a task at once, and fail no node for being slow. */
class MixedRunsTest {
    private static final String RETRY_BATCH = "go(() -> retry(() -> rpc(peer, batch)));";

    @TempDir
    private Path folder;

    private static Plan mixedRuns(Subject subject) {
        Plan plan = Plan.of(CheckRequest.of(subject, List.of()));
        return new Plan(
                plan.request(),
                plan.batches().stream()
                        .filter(batch -> batch.series().row().kind() == RunKind.MIXED)
                        .toList());
    }

    private Optional<String> failure(String stage, EditedSolution node) throws IOException, SourceProblem {
        Path file = node.writeTo(folder);
        Subject subject = Subject.simulated(new Target("Mine.java", file, Stage.find(stage)), NodeSource.read(file));
        return Checks.run(mixedRuns(subject), Monitor.silent())
                .firstFailure()
                .map(run -> run.outcome().gravest().type());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3b", "3c", "3d", "4", "5c", "6c"})
    void someRunHasTheMostClientsAndTheLongestDelays(String id) {
        Stage stage = Stage.find(id).orElseThrow();
        Conditions conditions = Stage.taskOf(id).conditions();
        Options official = stage.lastOfficialRun().options();
        var target = new Target("Mine.java", Path.of("Mine.java"), Optional.of(stage));
        Plan.Batch batch = mixedRuns(new Subject(target, new SimulatedRunner(null, null)))
                .batches()
                .getFirst();

        assertTrue(batch.seeds().stream()
                .map(seed -> batch.series().trial(seed).options())
                .filter(run -> run.concurrency() == conditions.clientsPerNode() * run.nodeCount())
                .filter(run -> run.latencyDist() == Options.LatencyDist.UNIFORM)
                .anyMatch(run -> Conditions.delayMillis(run, official)
                        == conditions.longestDelay().toMillis()));
    }

    @Test
    @Tag("long")
    void aRetryThatIsAnsweredTooEarlyFails() throws Exception {
        assertEquals(Optional.of("exception"), failure("5c", WriterNodes.answeringRetriesEarly()));
    }

    /** Its backlog outlasts the quiet seconds. */
    @Test
    @Tag("long")
    void aNodeThatReplicatesOneBatchAtATimePasses() throws Exception {
        EditedSolution slow = EditedSolution.ofFile("challenges/6b.java")
                .replacing("private long clock;", "private long clock; private final Mutex link = new Mutex(this);")
                .replacing(RETRY_BATCH, "go(() -> link.run(() -> retry(() -> rpc(peer, batch))));");

        assertEquals(Optional.empty(), failure("6b", slow));
    }

    /** Its final polls of all logs at once time out. */
    @Test
    @Tag("long")
    void aLogThatNeedsARoundTripPerKeyPasses() throws Exception {
        assertEquals(Optional.empty(), failure("5b", EditedSolution.ofFile("tests/gallery/nodes/5b-one-owner.java")));
    }

    @Test
    @Tag("long")
    void aNodeThatLosesValuesFailsAlthoughItIsNeverIdle() throws Exception {
        EditedSolution forgetful = EditedSolution.ofFile("challenges/6b.java")
                .replacing(RETRY_BATCH, "go(() -> rpc(peer, batch));")
                .replacing("private long clock;", """
                    private long clock;
                    record Heartbeat(long number) implements node.Notice {}
                    {
                        on(Heartbeat.class, _ -> {});
                        every(java.time.Duration.ofSeconds(1), () -> send(id(), new Heartbeat(random().nextLong())));
                    }
                    """);

        assertEquals(Optional.of("diverged"), failure("6b", forgetful));
    }
}
