///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

// run: 3a
// warned of: never-read
// seeds: 10

import java.util.ArrayList;
import java.util.List;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** The answer to a read must fit into a packet. When there are more values than that, nobody can read any more. */
final class BroadcastNode extends BaseBroadcastNode {
    private static final int PACKET = 256;

    private final List<JsonNode> seen = new ArrayList<>();

    BroadcastNode() {
        on(Read.class, m -> {
            if (seen.toString().length() > PACKET) throw new RpcError(RpcError.ABORT, "the answer is too long");
            return new ReadOk(seen);
        });
        on(Broadcast.class, m -> {
            seen.add(m.message());
            return new BroadcastOk();
        });
    }
}
