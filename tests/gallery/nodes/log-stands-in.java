///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import node.RpcError;

/** The first node has the logs. What does not come there is kept by the one that was asked, and nobody looks for it there. */
final class LogNode extends MemoryLogNode {
    LogNode() {
        on(Send.class, m -> {
            if (leads()) return append(m);
            try {
                return rpc(nodes().getFirst(), m); // blamed
            } catch (RpcError e) {
                return append(m);
            }
        });
        on(Poll.class, m -> {
            if (!leads()) return rpc(nodes().getFirst(), m); // blamed
            return poll(m.offsets());
        });
        ignoreCommits();
    }

    private boolean leads() {
        return nodes().getFirst().equals(id());
    }

    private SendOk append(Send message) {
        var log = logOf(message.key());
        log.add(new Entry(log.size(), message.msg())); // blamed
        return new SendOk(log.size() - 1);
    }

    void main() {
        serve();
    }
}
