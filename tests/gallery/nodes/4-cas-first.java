///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

/** Right, at the price of one message a read and more an add: the store has each add before it is acknowledged; reads ask it. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> addWithCas(m.delta()));
    }
}
