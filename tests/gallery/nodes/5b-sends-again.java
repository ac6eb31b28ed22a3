///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults loss
// caught for: duplicate
// seeds: 10
// look-alike: challenges/variants/5c-owners.java

import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Forwards a send again if the leader does not reply. If only the reply was lost, the log has the message twice. */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    record Fetch(Map<String, Integer> offsets) implements Request<PollOk> {}

    LogNode() {
        on(Send.class, request -> retry(() -> rpc(nodes().getFirst(), new Append(request.key(), request.msg()))));
        on(Append.class, request -> append(request.key(), request.msg()));
        on(Poll.class, request -> rpc(nodes().getFirst(), new Fetch(request.offsets())));
        on(Fetch.class, request -> poll(request.offsets()));
        ignoreCommits();
    }
}
