///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 6c-hardened.java
//SOURCES parts/ReplicatedStoreNode.java
//SOURCES parts/LastWriterWinsStore.java
//SOURCES parts/AdaptiveBatching.java
//SOURCES parts/LamportClock.java
//SOURCES parts/IncarnationIds.java
//MAIN FirstHandNode

// idea: Direct replication without forwarding
// source: 6c-hardened.java, with a tempting mistake
// passes: 6c
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock
// run: 6c --node-count 3 --consistency-models strong-session-causal --rate 50 --time-limit 8 --nemesis-interval 2
// caught for: causality-violation-process
// seeds: 12

/**
 * 6c-hardened.java, except that a node sends only its own clients' writes. Every peer gets the other writes from their
 * origin anyway, but an effect can now arrive before its cause: n0 writes a question, n1 reads it and writes the
 * answer, and n2 receives n1's update before n0's.
 *
 * <p>With two nodes there is no n2, so this solution is causally consistent too.
 */
final class FirstHandNode extends DeltaNode {
    @Override
    void onInstalled(LastWriterWinsStore.Write write) {
        if (IncarnationIds.belongsTo(write.writer(), id())) {
            super.onInstalled(write);
        }
    }

    @Override
    void main() {
        serve();
    }
}
