///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/LastWriterWinsNode.java
//MAIN TransactionNode

import tools.jackson.databind.JsonNode;

/**
 * Transactions are replicated whole, but each write has its own timestamp, so two of them can each win one key.
 * Only the final reads reveal that, and only under a task, so TaskRulesTest runs this node.
 */
final class TransactionNode extends LastWriterWinsNode {
    @Override
    long timestamp(JsonNode key) {
        return clock + 1;
    }
}
