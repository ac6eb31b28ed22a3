///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: int-nonmonotonic-poll
// seeds: 5

import java.util.List;

/** A poll has the newest messages first, as people like their mail. A log is read in the order in which it was written. */
final class LogNode extends OwnLogsNode {
    @Override
    List<Entry> from(List<Entry> log, int offset) {
        return super.from(log, offset).reversed();
    }
}
