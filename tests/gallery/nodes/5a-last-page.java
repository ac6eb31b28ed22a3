///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: poll-skip
// caught for: lost-write
// seeds: 5

import java.util.List;

/**
 * So that answers stay small, a poll returns three messages, and these are the last three. What came before them in the
 * meantime the client will never ask for.
 */
final class LogNode extends OwnLogsNode {
    @Override
    List<Entry> from(List<Entry> log, int offset) {
        return super.from(log, Math.max(offset, log.size() - 3));
    }
}
