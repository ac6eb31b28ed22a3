package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import node.Node;
import org.junit.jupiter.api.Test;

/** The run that shows whether a seed decides all. */
final class SecondRunTest {
    /** The first run's history is kept meanwhile, so the second has less room. */
    private static Outcome withoutRoomForIt(String stage, String file) throws SourceProblem {
        Supplier<Node> withoutRoom = () -> {
            throw new OutOfMemoryError();
        };
        var nodes = new Nodes(NodeSource.read(Path.of(file)).load(), () -> withoutRoom, List.of());
        var official = Stage.find(stage).orElseThrow().runs().getFirst().arguments();
        var options = Arguments.parse(official, List.of("--time-limit", "1"));
        return Simulation.runTwice(nodes, new Trial(options, Limits.NONE), 1, MessageBudget.UNLIMITED);
    }

    @Test
    void maySendMessagesOfOtherSizes() {
        var once = new Outcome.Stats(1, 1, 4, 2, 2, 9, Map.of("gossip", 2L), 80, 2, Optional.empty());

        assertTrue(
                once.hasSameCounts(new Outcome.Stats(1, 1, 4, 2, 2, 9, Map.of("gossip", 2L), 81, 2, Optional.empty())));
        assertFalse(
                once.hasSameCounts(new Outcome.Stats(1, 1, 4, 2, 2, 9, Map.of("digest", 2L), 80, 2, Optional.empty())));
    }

    @Test
    void thatFindsTheMemoryFullAccusesNobodyOfChance() throws SourceProblem {
        var outcome = withoutRoomForIt("1", "challenges/1.java");
        assertTrue(OutOfMemory.ended(outcome), outcome.anomalies().toString());
        assertEquals(1, outcome.anomalies().size());
    }

    @Test
    void thatFindsTheMemoryFullTakesNothingAwayThatTheFirstHasFound() throws SourceProblem {
        var outcome = withoutRoomForIt("2", "tests/gallery/nodes/2-no-node.java");
        assertEquals(Verdict.FAIL, outcome.verdict());
        assertFalse(OutOfMemory.ended(outcome));
    }
}
