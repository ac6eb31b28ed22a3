///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/CommitsAloneNode.java
//MAIN TransactionNode

import kv.Kv;

/** Transactions are counted in a store, not too carefully. */
final class TransactionNode extends CommitsAloneNode {
    private final Kv<Integer> hits = new Kv<>(this, Kv.SEQ, Integer.class);

    @Override
    void count() {
        hits.write("hits", hits.read("hits").orElse(0) + 1); // about so many
    }
}
