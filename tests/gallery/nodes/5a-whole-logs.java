///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: nonmonotonic-poll
// seeds: 5

import java.util.List;

/** A poll returns all messages of a key, whatever offset is asked for. Who polls twice gets the first ones twice. */
final class LogNode extends OwnLogsNode {
    @Override
    List<Entry> from(List<Entry> log, int offset) {
        return log;
    }
}
