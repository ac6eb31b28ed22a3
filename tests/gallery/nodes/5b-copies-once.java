///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults loss
// warned of: diverged
// seeds: 10
// look-alike: tests/gallery/nodes/5b-one-owner.java

import java.util.List;
import node.Notice;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * One node appends and sends the log's new state to the others, once. The next message makes good what was lost of that, and
 * nothing comes after the last one.
 */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    record Copy(String key, List<Entry> log) implements Notice {}

    LogNode() {
        on(Send.class, m -> rpc(nodes().getFirst(), new Append(m.key(), m.msg())));
        on(Append.class, m -> {
            var log = logOf(m.key());
            log.add(new Entry(log.size(), m.msg()));
            for (var peer : peers()) send(peer, new Copy(m.key(), log));
            return new SendOk(log.size() - 1);
        });
        on(Copy.class, m -> {
            if (m.log().size() > logs.getOrDefault(m.key(), List.of()).size()) logs.put(m.key(), m.log());
        });
        on(Poll.class, m -> pollWithoutEmptyKeys(m.offsets()));
        keepCommits();
    }
}
