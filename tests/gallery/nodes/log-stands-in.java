///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import node.RpcError;

/** The first node has the logs. What does not come there is kept by the one that was asked, and nobody looks for it there. */
final class LogNode extends MemoryLogNode {
    LogNode() {
        on(Send.class, m -> {
            if (isLeader()) return append(m);
            try {
                return rpc(leader(), m); // blamed
            } catch (RpcError e) {
                return append(m);
            }
        });
        on(Poll.class, m -> {
            if (!isLeader()) return rpc(leader(), m); // blamed
            return poll(m.offsets());
        });
        ignoreCommits();
    }

    private SendOk append(Send message) {
        var log = logOf(message.key());
        log.add(new Entry(log.size(), message.msg())); // blamed
        return new SendOk(log.size() - 1);
    }
}
