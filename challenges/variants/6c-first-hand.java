///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../6c.java
//MAIN FirstHandNode

// idea: Direct replication without forwarding
// source: 6c.java, with a tempting mistake
// passes: 6c
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock
// run: 6c --node-count 3 --consistency-models strong-session-causal --rate 200 --time-limit 8 --nemesis-interval 1
// caught for: causality-violation-process
// seeds: 12

/**
 * 6c.java, except that a node sends only its own clients' writes. With three nodes an effect can arrive before its
 * cause: n0 writes a question, n1 reads it and writes the answer, and n2 receives n1's batch before n0's.
 */
class FirstHandNode extends TransactionNode {
    @Override
    void install(Write write, String source) {
        if (source.equals(id())) {
            super.install(write, source);
            return;
        }
        // A peer's write goes into the store, but into no outbox.
        clock = Math.max(clock, write.time());
        var current = store.get(write.key());
        if (current == null || write.isNewerThan(current)) {
            store.put(write.key(), write);
        }
    }

    @Override
    void main() {
        serve();
    }
}
