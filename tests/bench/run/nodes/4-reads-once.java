//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/StoredSumNode.java
//MAIN CounterNode

import kv.Kv;

/** Reads before its loop and not inside it, so an add that loses one race retries for ever. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        super(Kv.SEQ);
        on(Read.class, request -> {
            store.write(id(), random().nextLong());
            return new ReadOk(storedSum());
        });
        on(Add.class, request -> {
            long sum = storedSum();
            boolean isAdded = false;
            while (!isAdded) {
                isAdded = store.casOrCreate("sum", sum, sum + request.delta());
            }
            return new AddOk();
        });
    }
}
