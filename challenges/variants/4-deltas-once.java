///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES parts/CounterNode.java
//MAIN DeltasOnceNode

// idea: Broadcast each add once
// source: folklore: an operation-based counter
// run: 4
// caught for: wrong final read
// told: final read by .* returned \d+; the adds sum to \d+
// seeds: 5

import node.Notice;

/**
 * An operation-based counter (Shapiro et al., 2011): each node has a copy and sends every add to all others. Adds commute, so
 * their order does not matter. One message a peer an add, nothing for a read.
 *
 * <p>It fails with the first message that is lost: operations must arrive exactly once, and that is for a layer below to see
 * to. There is none.
 */
final class DeltasOnceNode extends CounterNode {
    record Apply(long delta) implements Notice {}

    private long value;

    DeltasOnceNode() {
        on(Apply.class, m -> {
            value += m.delta();
        });
    }

    @Override
    void add(long delta) {
        value += delta;
        for (var peer : peers()) send(peer, new Apply(delta));
    }

    @Override
    long value() {
        return value;
    }

    void main() {
        serve();
    }
}
