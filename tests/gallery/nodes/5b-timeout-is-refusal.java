///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults loss
// caught for: G1a
// told: although its send by .* had failed
// seeds: 20
// look-alike: challenges/5b.java

import java.util.Map;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * A send that the leader does not answer is refused with a definite error. But a timeout is not definite: where only the
 * answer was lost the message is in the log, and polled.
 */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    record Fetch(Map<String, Integer> offsets) implements Request<PollOk> {}

    LogNode() {
        on(Send.class, m -> {
            try {
                return rpc(nodes().getFirst(), new Append(m.key(), m.msg()));
            } catch (RpcError e) {
                throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "the leader does not answer");
            }
        });
        on(Append.class, m -> append(m.key(), m.msg()));
        on(Poll.class, m -> rpc(nodes().getFirst(), new Fetch(m.offsets())));
        on(Fetch.class, m -> poll(m.offsets()));
        ignoreCommits();
    }
}
