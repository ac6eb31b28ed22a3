///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import node.Loop;
import node.RpcError;

/** Saves each sum in lin-kv. Once that has not answered, adds wait until it says that it is well, which nobody tells it. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private final Kv<Long> sums = new Kv<>(this, Kv.LIN, Long.class);
    private final List<Loop.Await<Void>> waiting = new ArrayList<>();
    private long sum;
    private boolean isStoreWell = true;

    CounterNode() {
        on(Add.class, m -> {
            awaitStore();
            sum += m.delta();
            try {
                sums.write("sum", sum);
            } catch (RpcError e) {
                if (isStoreWell) go(this::askStore);
                isStoreWell = false;
                throw e;
            }
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(sum));
    }

    private void askStore() {
        while (sums.read("well").isEmpty()) sleep(Duration.ofMillis(500));
        isStoreWell = true;
        waiting.forEach(each -> each.complete(null));
    }

    private void awaitStore() {
        if (isStoreWell) return;
        Loop.Await<Void> well = promise();
        waiting.add(well);
        well.get(); // blamed
    }
}
