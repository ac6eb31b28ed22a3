///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4 --faults service-timeout
// caught for: wrong final read
// seeds: 20
// look-alike: challenges/4.java

/** Retries the whole add after a timeout. The store may have applied the first attempt, so the add counts twice. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, _ -> new ReadOk(retry(this::storedSum)));
        on(Add.class, request -> retry(() -> addWithCas(request.delta())));
    }
}
