///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/LastWriterWinsNode.java
//MAIN TransactionNode

import tools.jackson.databind.JsonNode;

/**
 * Each key counts its own versions, so two transactions can each win one key.
 * Only the final reads reveal that, and only under a task, so TaskRulesTest runs this node.
 */
final class TransactionNode extends LastWriterWinsNode {
    @Override
    long timestamp(JsonNode key) {
        Write latest = store.get(key);
        return latest == null ? 1 : latest.time() + 1;
    }
}
