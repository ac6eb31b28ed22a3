package junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.Simulator;
import sim.event.Event;
import sim.event.Trace;

/** To describe a node's state, the trace calls the node's own code, which has probes in it. */
class ProbedStateTest {
    record Elect() implements Request<ElectOk> {}

    record ElectOk() {}

    static final class Candidate extends Node {
        enum Role {
            FOLLOWER,
            LEADER
        }

        record Status(Role role) {}

        Status status;

        Candidate() {
            on(Elect.class, _ -> {
                status = new Status(Role.LEADER);
                return new ElectOk();
            });
        }
    }

    @Test
    void readingTheStateIsNotAStepOfTheNode() throws SourceProblem {
        try (var simulator = new Simulator(1, Trace::new)) {
            Cluster<Node> cluster =
                    simulator.cluster(1, NodeSource.of(Candidate.class).loadProbed());
            cluster.client("n0").call(new Elect());

            List<Event.Changed> changes = cluster.events().stream()
                    .filter(Event.Changed.class::isInstance)
                    .map(Event.Changed.class::cast)
                    .toList();
            assertEquals(
                    List.of("{\"role\":\"LEADER\"}"),
                    changes.stream().map(Event.Changed::after).toList());
            int task = changes.getFirst().task();
            assertFalse(
                    cluster.trace().fieldsSeen().getOrDefault(task, Set.of()).contains("role"));
        }
    }
}
