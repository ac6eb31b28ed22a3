///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/BroadcastNode.java
//MAIN OnceNode

// idea: Send to every peer once
// source: folklore
// passes: 3b
// survives: duplication, reordering, spike, slow, pause, clock
// run: 3b --faults loss
// caught for: lost
// seeds: 3

import node.Notice;
import tools.jackson.databind.JsonNode;

/**
 * 3b.java without the periodic resend. It costs n - 1 messages per broadcast, and that is the lower
 * bound as long as each carries one value.
 *
 * <p>The network of this stage loses nothing, so it passes. It has no way to notice a loss either: each message that does not
 * arrive is a value that one node never has.
 */
final class OnceNode extends BroadcastNode {
    record Deliver(JsonNode message) implements Notice {}

    OnceNode() {
        on(Deliver.class, m -> {
            seen.add(m.message());
        });
    }

    @Override
    void spread(JsonNode message, String source) {
        for (var peer : peers()) send(peer, new Deliver(message));
    }

    void main() {
        serve();
    }
}
