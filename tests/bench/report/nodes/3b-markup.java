///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../../shared/node/*.java
//MAIN MarkupNode

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import node.Node;
import node.Notice;
import node.Request;

/**
 * A correct broadcast node whose messages let a test check a report.
 *
 * <p>Each gossip message carries the sender's whole state. So the state that a report reconstructs must equal that
 * body, and a read must return exactly the broadcasts in its causal past.
 */
final class MarkupNode extends Node {
    private static final String MARKUP = "</script><!--<script><img id=injected src=x onerror=alert(1)> & {{style}}";
    private static final long ABOVE_2_TO_THE_53 = 9_007_199_254_740_993L;
    private static final int RECENT_VALUES = 3;

    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Integer> messages) {}

    record Gossip(Set<Integer> seen, List<Integer> recent, String markup, long big) implements Notice {}

    private final Set<Integer> seen = new TreeSet<>();
    private final Deque<Integer> recent = new ArrayDeque<>();
    private String markup = "";

    MarkupNode() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            log("stored " + request.message() + " " + MARKUP);
            markup = MARKUP;
            store(request.message());
            return new BroadcastOk();
        });
        on(Gossip.class, gossip -> {
            gossip.seen().forEach(this::store);
        });
        every(Duration.ofSeconds(1), this::gossip);
    }

    private void store(int value) {
        if (seen.add(value)) {
            recent.addFirst(value);
        }
        if (recent.size() > RECENT_VALUES) {
            recent.removeLast();
        }
    }

    private void gossip() {
        for (String peer : peers()) {
            send(peer, new Gossip(seen, List.copyOf(recent), markup, ABOVE_2_TO_THE_53));
        }
    }

    void main() {
        serve();
    }
}
