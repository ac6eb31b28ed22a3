///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: unseen
// seeds: 5

import java.util.List;

/** Messages are taken into the log four at a time. The last ones have an offset, and wait for others to come. */
final class LogNode extends OwnLogsNode {
    private static final int BATCH = 4;

    @Override
    List<Entry> from(List<Entry> log, int offset) {
        return super.from(log.subList(0, log.size() / BATCH * BATCH), offset);
    }
}
