///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4
// caught for: impossible read
// told: read -1;
// seeds: 20
// look-alike: tests/gallery/nodes/4-cas-first.java

/** -1 stands for "nobody has added yet", and clients get to see it. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(store.read("sum").orElse(-1L)));
        on(Add.class, m -> addWithCas(m.delta()));
    }
}
