///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import node.Request;

/** The first node has the logs. It looks up a message's offset when the others have a copy, and the log may be longer then. */
final class LogNode extends MemoryLogNode {
    record Copy(String key, Entry entry) implements Request<CopyOk> {}

    record CopyOk() {}

    LogNode() {
        on(Send.class, m -> {
            if (!isLeader()) return rpc(leader(), m);
            var log = logOf(m.key());
            var entry = new Entry(log.size(), m.msg());
            log.add(entry); // blamed
            for (var peer : peers()) rpc(peer, new Copy(m.key(), entry)); // blamed
            return new SendOk(log.size() - 1); // blamed
        });
        on(Copy.class, m -> new CopyOk()); // to paper
        on(Poll.class, m -> {
            if (!isLeader()) return rpc(leader(), m);
            return poll(m.offsets());
        });
        ignoreCommits();
    }
}
