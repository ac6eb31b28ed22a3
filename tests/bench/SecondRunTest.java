package bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Arguments;
import bench.run.Judge;
import bench.run.Limits;
import bench.run.Simulation;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import node.Node;
import org.junit.jupiter.api.Test;

/** The run that shows whether a seed decides all. */
final class SecondRunTest {
    /** The first run's history is kept meanwhile, so the second has less room. */
    @Test
    void thatFindsTheMemoryFullAccusesNobodyOfChance() throws SourceProblem {
        Supplier<Node> withoutRoom = () -> {
            throw new OutOfMemoryError();
        };
        var nodes = new Nodes(NodeSource.read(Path.of("challenges/1.java")).load(), () -> withoutRoom, List.of());
        var official = Stage.find("1").orElseThrow().runs().getFirst().arguments();
        var trial = new Trial(Arguments.parse(official, List.of()), Limits.NONE);
        var outcome = Simulation.runTwice(nodes, Workloads.named("echo"), trial, 1);
        assertTrue(Judge.wasOverfull(outcome), outcome.anomalies().toString());
        assertEquals(1, outcome.anomalies().size());
    }
}
