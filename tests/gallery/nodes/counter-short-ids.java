///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.util.HashSet;
import java.util.Set;
import node.Request;

/** Each delta has an id, so that it counts once. The ids are drawn from a hundred numbers. */
final class CounterNode extends GalleryNode implements CounterMessages {
    record Delta(int id, long delta) implements Request<DeltaOk> {}

    record DeltaOk() {}

    private final Set<Integer> applied = new HashSet<>();
    private long sum;

    CounterNode() {
        on(Read.class, m -> new ReadOk(sum));
        on(Add.class, m -> {
            sum += m.delta();
            var delta = new Delta(random().nextInt(100), m.delta());
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, delta)));
            return new AddOk();
        });
        on(Delta.class, m -> {
            if (applied.add(m.id())) sum += m.delta();
            return new DeltaOk(); // blamed
        });
    }
}
