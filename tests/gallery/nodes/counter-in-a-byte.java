///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

/** After 127 comes -128. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private byte sum;

    CounterNode() {
        on(Add.class, m -> {
            sum += (byte) m.delta();
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(sum));
    }
}
