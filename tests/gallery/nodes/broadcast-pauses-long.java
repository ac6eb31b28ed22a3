///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import node.RpcError;

/** It sends until it is acknowledged, but the second attempt would come after the end of the run. */
final class BroadcastNode extends SeenValuesNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) peers().forEach(peer -> go(() -> deliver(peer, m)));
            return new BroadcastOk();
        });
    }

    private void deliver(String peer, Broadcast broadcast) {
        try {
            rpc(peer, broadcast);
        } catch (RpcError e) {
            sleep(Duration.ofSeconds(15));
            deliver(peer, broadcast);
        }
    }
}
