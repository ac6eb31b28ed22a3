///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4
// caught for: wrong final read
// seeds: 20
// look-alike: challenges/4.java

import kv.Kv;

/**
 * No add is lost, by compare-and-set until it succeeds. But a sequentially consistent store may show a client that only reads an
 * old state, even the last time that it is asked.
 */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        super(Kv.SEQ);
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> addWithCas(m.delta()));
    }
}
