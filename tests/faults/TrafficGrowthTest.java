package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Outcome;
import bench.run.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import node.Node;
import node.Notice;
import node.Request;
import org.junit.jupiter.api.Test;
import testing.Runs;

/** Traffic that grows while clients are quiet gets a remark, and steady gossip does not. */
class TrafficGrowthTest {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private enum Gossip {
        STEADY,
        /** Each second starts one more timer, and none ever stops. */
        MORE_TIMERS,
        /** Each round appends the whole set to the list that it sends. */
        LONGER_MESSAGES
    }

    private record Add(int element) implements Request<AddOk> {}

    private record AddOk() {}

    private record Read() implements Request<ReadOk> {}

    private record ReadOk(Set<Integer> value) {}

    private record Merge(List<Integer> elements) implements Notice {}

    private static final class SetNode extends Node {
        private final Set<Integer> elements = new TreeSet<>();
        private final List<Integer> outgoing = new ArrayList<>();

        SetNode(Gossip gossip) {
            on(Add.class, request -> {
                elements.add(request.element());
                return new AddOk();
            });
            on(Read.class, _ -> new ReadOk(elements));
            on(Merge.class, merge -> {
                elements.addAll(merge.elements());
            });
            every(INTERVAL, () -> gossip(gossip));
            if (gossip == Gossip.MORE_TIMERS) {
                every(Duration.ofSeconds(1), () -> every(INTERVAL, () -> gossip(gossip)));
            }
        }

        private void gossip(Gossip gossip) {
            if (gossip != Gossip.LONGER_MESSAGES) {
                outgoing.clear();
            }
            outgoing.addAll(elements);
            peers().forEach(peer -> send(peer, new Merge(outgoing)));
        }
    }

    private static List<String> remarks(Gossip gossip) {
        var trial =
                Runs.trial("-w g-set --node-count 2 --rate 10 --time-limit 2").strict();
        Outcome outcome = Runs.simulate(() -> new SetNode(gossip), trial, 1);
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.anomalies().toString());
        return outcome.opinion().remarks();
    }

    @Test
    void steadyGossipGetsNoRemark() {
        assertEquals(List.of(), remarks(Gossip.STEADY));
    }

    @Test
    void timersThatPileUpGetARemark() {
        String remark = remarks(Gossip.MORE_TIMERS).getFirst();
        assertTrue(remark.matches("traffic .* kept growing .* from \\d+ to \\d+ messages per second.*"), remark);
    }

    @Test
    void messagesThatGrowGetARemark() {
        String remark = remarks(Gossip.LONGER_MESSAGES).getFirst();
        assertTrue(remark.matches("traffic .* kept growing .* values per second.*"), remark);
    }
}
