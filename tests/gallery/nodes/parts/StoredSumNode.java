//SOURCES GalleryNode.java
//SOURCES ../messages/CounterMessages.java

import kv.Kv;

/** Keeps a counter under one key, in lin-kv by default. A subclass chooses its handlers. */
abstract class StoredSumNode extends GalleryNode implements CounterMessages {
    final Kv<Long> store;

    StoredSumNode() {
        this(Kv.LIN);
    }

    StoredSumNode(String service) {
        store = new Kv<>(this, service, Long.class);
    }

    long storedSum() {
        return store.read("sum").orElse(0L);
    }

    /** Repeats a read and a compare-and-set until no other write comes between them. */
    AddOk addWithCas(long delta) {
        boolean added = false;
        while (!added) {
            long sum = storedSum();
            added = store.casOrCreate("sum", sum, sum + delta);
        }
        return new AddOk();
    }
}
