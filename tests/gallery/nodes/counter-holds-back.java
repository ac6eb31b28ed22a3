///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import kv.Kv;
import node.RpcError;

/** Saves each sum in lin-kv. Once that has not answered, each add is held back for ten seconds. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private final Kv<Long> sums = new Kv<>(this, Kv.LIN, Long.class);
    private long sum;
    private boolean isStoreSlow;

    CounterNode() {
        on(Add.class, m -> {
            if (isStoreSlow) sleep(Duration.ofSeconds(10)); // blamed
            sum += m.delta();
            try {
                sums.write("sum", sum);
            } catch (RpcError e) {
                isStoreSlow = true;
                throw e;
            }
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(sum));
    }
}
