///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/NumericIdNode.java
//MAIN UniqueIdsNode

import java.util.ArrayList;
import java.util.List;
import kv.Tso;
import node.Loop;

/** Ids from lin-tso. While one request to it is under way, others wait for its answer too, which spares messages. */
final class UniqueIdsNode extends NumericIdNode {
    private final Tso tso = new Tso(this);
    private List<Loop.Await<Long>> waiting = new ArrayList<>();

    UniqueIdsNode() {
        on(Generate.class, m -> {
            Loop.Await<Long> id = promise();
            waiting.add(id);
            if (waiting.size() == 1) go(this::ask);
            return new GenerateOk(id.get());
        });
    }

    private void ask() {
        long id = retry(tso::next);
        var served = waiting;
        waiting = new ArrayList<>();
        served.forEach(await -> await.complete(id));
    }
}
