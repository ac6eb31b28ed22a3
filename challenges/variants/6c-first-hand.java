///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 6c-hardened.java
//MAIN FirstHandNode

// idea: Direct replication without forwarding
// source: a sketch of 6c.java, with the mistake that is near
// passes: 6c
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock
// run: 6c --node-count 3 --consistency-models strong-session-causal --rate 50 --time-limit 8 --nemesis-interval 2
// caught for: causality-violation-process
// seeds: 12

import java.util.List;

/**
 * 6c.java, but what a node hears it keeps to itself, since everybody hears it at first hand. So an answer may arrive before its
 * question: A writes that, B reads it and writes the answer, and C hears from B before it hears from A.
 *
 * <p>With two nodes there is no C, and this is causal too.
 */
final class FirstHandNode extends TransactionNode {
    @Override
    void merge(List<Write> writes) {
        for (var write : writes) {
            clock = Math.max(clock, write.time());
            if (write.isLaterThan(store.get(write.k()))) store.put(write.k(), write);
        }
    }

    @Override
    void main() {
        serve();
    }
}
