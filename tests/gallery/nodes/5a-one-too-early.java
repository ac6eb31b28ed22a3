///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: nonmonotonic-poll
// seeds: 5

import java.util.List;

/**
 * An offset in a poll is the first that the client wants. Here a poll begins one before it, lest a message be left out: so each
 * begins with the last message of the one before.
 */
final class LogNode extends OwnLogsNode {
    @Override
    List<Entry> from(List<Entry> log, int offset) {
        return super.from(log, Math.max(0, offset - 1));
    }
}
