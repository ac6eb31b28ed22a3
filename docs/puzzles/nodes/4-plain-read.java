//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//MAIN PlainReadNode

import kv.Kv;
import node.Node;
import node.Request;

/** Keeps the counter under one key of seq-kv. No add is lost, but the store may show a read an old value for ever. */
class PlainReadNode extends Node {
    record Add(long delta) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(long value) {}

    final Kv<Long> store = new Kv<>(this, Kv.SEQ, Long.class);

    PlainReadNode() {
        on(Add.class, this::add);
        on(Read.class, request -> read());
    }

    private AddOk add(Add request) {
        boolean succeeded = false;
        while (!succeeded) {
            long value = store.read("counter").orElse(0L);
            succeeded = store.casOrCreate("counter", value, value + request.delta());
        }
        return new AddOk();
    }

    ReadOk read() {
        long value = store.read("counter").orElse(0L);
        return new ReadOk(value);
    }

    void main() {
        serve();
    }
}
