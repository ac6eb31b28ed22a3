///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredLogNode.java
//MAIN LogNode

import java.util.ArrayList;

/** Reads the log again when the compare-and-set fails, and then sets what it had made of the first read. */
final class LogNode extends StoredLogNode {
    LogNode() {
        on(Send.class, m -> {
            var log = new ArrayList<>(read(m.key()));
            log.add(m.msg());
            while (!lists.casOrCreate(m.key(), read(m.key()), log)) { // blamed
                // Somebody was quicker.
            }
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }
}
