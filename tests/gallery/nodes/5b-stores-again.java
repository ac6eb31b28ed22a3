///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults service-timeout
// caught for: duplicate
// seeds: 20
// look-alike: tests/gallery/nodes/5b-claims-places.java

/**
 * When the store does not answer a compare-and-set the message is appended once more. But the store may have done it, and only
 * the answer is missing.
 */
final class LogNode extends StoredLogNode {
    LogNode() {
        on(Send.class, m -> retry(() -> append(m.key(), m.msg())));
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }
}
