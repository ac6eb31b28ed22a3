package gallery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Outcome;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.FullRun;
import testing.Runs;

/** For each stage up to 6c, the official runs fail the laziest nodes that miss the stage's idea. */
@FullRun
final class LazyNodesTest {
    private static final int MAX_SEEDS = 10;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        1  | ignores the payload         | challenges/exercises/1-echo.java                | mismatch
        2  | a plain counter             | tests/gallery/nodes/2-no-node.java              | duplicated
        2  | a central ID server         | tests/gallery/nodes/2-asks-a-leader.java        | unavailable
        3a | stores nothing              | challenges/exercises/3a-broadcast.java          | lost
        3b | no forwarding               | challenges/3a.java                              | lost
        3c | no retries                  | challenges/variants/3b-once.java                | lost
        3d | floods the grid             | challenges/variants/3d-grid.java                | too many messages
        3d | few messages, in a line     | challenges/variants/3d-line.java                | too slow
        3e | no batching                 | challenges/variants/3d-flat-tree.java           | too many messages
        4  | a local counter             | tests/gallery/nodes/4-counts-alone.java         | wrong final read
        4  | trusts reads of seq-kv      | challenges/variants/4-one-key-plain.java        | wrong final read
        5a | a queue instead of a log    | tests/gallery/nodes/5a-polls-take.java          | poll-skip
        5a | ignores commits             | tests/gallery/nodes/5a-commits-to-nowhere.java  | committed-offset-unseen
        5b | separate logs per node      | challenges/5a.java                              | inconsistent-offsets
        5b | polls only its own keys     | tests/gallery/nodes/5b-polls-its-own.java       | diverged
        5b | separate commits per node   | tests/gallery/nodes/5b-commits-stay-local.java  | committed-offset-unseen
        5c | separate logs per node      | challenges/5a.java                              | inconsistent-offsets
        5c | separate commits per node   | tests/gallery/nodes/5b-commits-stay-local.java  | committed-offset-unseen
        5c | batches without a watermark | challenges/variants/5c-unstable.java            | int-poll-skip
        6a | reads are always null       | challenges/variants/6c-null-reads.java          | nothing-read
        6b | no replication              | challenges/6a.java                              | nothing-shared
        6b | forwards to one node        | tests/gallery/nodes/rw-primary.java             | unavailable
        6b | no timestamps               | tests/gallery/nodes/6c-last-to-arrive.java      | diverged
        6c | no replication              | challenges/6a.java                              | nothing-shared
        6c | forwards to one node        | tests/gallery/nodes/rw-primary.java             | unavailable
        6c | shares intermediate writes  | challenges/exercises/6c-txn.java                | G1b
        """)
    void aLazyNodeFailsAStrictCheck(String stage, String shortcut, Path file, String anomaly) throws SourceProblem {
        Nodes nodes = NodeSource.read(file).load();
        var found = new TreeSet<String>();
        for (long seed = 1; seed <= MAX_SEEDS && !found.contains(anomaly); seed++) {
            for (Stage.Official official : Stage.find(stage).orElseThrow().runs()) {
                Trial trial = official.with(List.of()).strict();
                Outcome outcome = Runs.simulate(nodes, trial, seed);
                if (outcome.verdict() == Verdict.FAIL) {
                    outcome.anomalies().forEach(each -> found.add(each.type()));
                }
            }
        }
        assertTrue(found.contains(anomaly), () -> shortcut + ": expected " + anomaly + ", but found " + found);
    }
}
