package raft;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import node.Node;
import org.junit.jupiter.api.Test;
import scenarios.BrokenScenario;
import scenarios.Figure8;
import scenarios.Narration;
import scenarios.Recorder;
import sim.Cluster;
import sim.event.Event;

/** Plays both endings of figure 8 of the Raft paper. The scenario asserts the logs after each step. */
class Figure8Test {
    @Test
    void anOldEntryOnAMajorityCanBeOverwritten() throws BrokenScenario {
        List<String> endings = endingsOf(new Figure8());

        assertTrue(endings.getFirst().contains("overwrite the committed entry"), endings.getFirst());
        assertTrue(endings.getLast().contains("never committed"), endings.getLast());
    }

    @Test
    void anEntryOfTheLeadersTermProtectsTheOnesBeforeIt() throws BrokenScenario {
        List<String> endings = endingsOf(new Figure8() {
            @Override
            protected void playEnding(Cluster<Node> cluster, Narration narration) {
                narration.step("(e) n0's entry of term 4 reaches n2 before n4 stands.");
                cluster.runUntil(() -> cluster.events().stream().anyMatch(Figure8Test::commitsIndex3), ofMillis(30));
                isolateOnly(cluster, "n0");
                startElection(cluster, "n4");
                cluster.runFor(ofMillis(30));
                assertFalse(isLeader(cluster, "n4"));
                narration.observe(logs(cluster)).both("1 2 4 | 1 2 4 | 1 2 4 | 1 | 1 3", "n4 loses.");
            }
        });

        assertEquals(List.of("n4 loses.", "n4 loses."), endings);
    }

    private static boolean commitsIndex3(Event event) {
        return event instanceof Event.Changed change
                && change.field().equals("commitIndex")
                && "3".equals(change.after());
    }

    private static List<String> endingsOf(Figure8 scenario) throws BrokenScenario {
        return new Recorder(Path.of(""), scenario)
                .record(1).runs().stream()
                        .map(run -> run.steps().getLast().outcome())
                        .toList();
    }
}
