///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import kv.Kv;
import tools.jackson.databind.JsonNode;

/** A message gets its offset, is saved, and only then put into the log, from whose length the offset comes. */
final class LogNode extends MemoryLogNode {
    private final Kv<JsonNode> saved = new Kv<>(this, Kv.LIN, JsonNode.class);

    LogNode() {
        on(Send.class, m -> {
            var log = logOf(m.key());
            var entry = new Entry(log.size(), m.msg());
            saved.write(m.key() + "/" + entry.offset(), entry.msg()); // blamed
            log.add(entry); // blamed
            return new SendOk(entry.offset());
        });
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }
}
