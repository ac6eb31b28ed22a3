///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

// run: 4 --time-limit 5
// caught for: wrong final read
// seeds: 1

/** Each node counts the adds of its own clients, and shares them with neither the store nor its peers. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private long sum;

    CounterNode() {
        on(Add.class, request -> {
            sum += request.delta();
            return new AddOk();
        });
        on(Read.class, request -> new ReadOk(sum));
    }
}
