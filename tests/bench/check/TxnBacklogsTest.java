package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.plan.RunKind;
import bench.run.Stage;
import bench.source.NodeSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.EditedSolution;

/** A check of 6c reads at a node while a backlog arrives there, whatever limit its batches have. */
@Tag("long")
class TxnBacklogsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {50, 100, 500})
    void aBatchThatCutsATransactionInTwoFails(int limit) throws Exception {
        Path file = EditedSolution.ofFile("tests/bench/run/nodes/6c-cut-batch.java")
                .replacing("PAGE = 10;", "PAGE = " + limit + ";")
                .writeTo(folder);
        var target = new Target("Mine.java", file, Stage.find("6c"));
        Plan plan = Plan.of(CheckRequest.of(Subject.simulated(target, NodeSource.read(file)), List.of()));
        List<Plan.Batch> targeted = plan.batches().stream()
                .filter(batch -> batch.series().row().kind() == RunKind.TARGETED)
                .toList();

        Optional<Run> failure =
                Checks.run(new Plan(plan.request(), targeted), Monitor.silent()).firstFailure();

        assertEquals(
                Optional.of("G1b"), failure.map(run -> run.outcome().gravest().type()));
    }
}
