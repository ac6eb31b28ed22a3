///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

/** Each attempt to add the delta adds it once more than the attempt before. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            long pending = 0;
            while (true) {
                long sum = storedSum();
                pending += m.delta();
                if (store.casOrCreate("sum", sum, sum + pending)) return new AddOk(); // blamed
            }
        });
    }
}
