///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

// run: 3c --rate 0.5 --time-limit 600 --nemesis-interval 200
// caught for: lost
// seeds: 5

import java.time.Duration;
import node.RpcError;

/** The node gives up on a value after 100 attempts of one second each, but a partition can last longer. */
final class BroadcastNode extends AcknowledgingNode {
    private static final int MAX_ATTEMPTS = 100;

    BroadcastNode() {
        on(Broadcast.class, request -> {
            seen.add(request.message());
            peers().forEach(peer -> go(() -> deliver(peer, new Deliver(request.message()))));
            return new BroadcastOk();
        });
    }

    private void deliver(String peer, Deliver request) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                rpc(peer, request, Duration.ofSeconds(1));
                return;
            } catch (RpcError e) {
                log("no reply from " + peer);
            }
        }
    }
}
