//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../../shared/kv/*.java
//MAIN Stage4

import kv.Kv;
import node.Mutex;
import node.Node;
import node.Parallel;
import node.Request;

final class Stage4 extends Node {
    record Add(long delta) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(long value) {}

    private final Kv<Long> store = new Kv<>(this, Kv.SEQ, Long.class);
    private final Mutex saving = new Mutex(this);
    private long own;
    private long saved;
    private long syncs;

    Stage4() {
        on(Add.class, request -> {
            own += request.delta();
            save();
            return new AddOk();
        });
        on(Read.class, request -> {
            store.write("sync " + id(), ++syncs);
            long sum = 0;
            for (long part : Parallel.map(
                    this, nodes(), node -> store.read("sum " + node).orElse(0L))) {
                sum += part;
            }
            return new ReadOk(sum);
        });
    }

    private void save() {
        long needed = own;
        saving.run(() -> {
            if (saved < needed) {
                store.write("sum " + id(), own);
                saved = own;
            }
        });
    }

    void main() {
        serve();
    }
}
