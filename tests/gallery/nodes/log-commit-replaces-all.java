///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

import java.util.Map;

/** Keeps the offsets of only those keys that the last commit names. */
final class LogNode extends OwnLogsNode {
    @Override
    void commit(Map<String, Long> offsets) {
        committed.keySet().retainAll(offsets.keySet()); // blamed
        super.commit(offsets);
    }
}
