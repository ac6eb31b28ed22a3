///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: poll-skip
// seeds: 5

import java.util.List;

/** Starts every poll after the committed offset, so a client skips the messages that another client has committed. */
final class LogNode extends MemoryLogNode {
    LogNode() {
        on(Send.class, request -> append(request.key(), request.msg()));
        on(Poll.class, request -> poll(request.offsets()));
        keepCommits();
    }

    @Override
    List<Entry> from(String key, int offset) {
        int next = (int) Math.max(offset, committed.getOrDefault(key, -1L) + 1);
        return super.from(key, next);
    }
}
