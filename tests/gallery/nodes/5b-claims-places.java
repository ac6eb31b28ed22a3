///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredLogNode.java
//MAIN LogNode

/**
 * Right: a message is appended by compare-and-set. Where the store does not answer the client is told so, and nobody tries
 * again.
 */
final class LogNode extends StoredLogNode {
    LogNode() {
        on(Send.class, m -> append(m.key(), m.msg()));
        on(Poll.class, m -> pollWithoutEmptyKeys(m.offsets()));
        keepCommits();
    }
}
