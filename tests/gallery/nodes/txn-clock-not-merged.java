///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseTxnNode.java
//MAIN TransactionNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The write with the greater time stays, but a node's clock does not go on when it hears of a later time. */
final class TransactionNode extends BaseTxnNode {
    record Write(JsonNode k, JsonNode v, long time) {}

    record Fetch(int known) implements Request<News> {}

    record News(List<Write> writes) {}

    private final Map<JsonNode, Write> store = new HashMap<>();
    private final List<Write> own = new ArrayList<>();
    private final Map<String, Integer> known = new HashMap<>();
    private long clock;

    TransactionNode() {
        whenInitialised(() -> clock = nodes().indexOf(id()));
        on(Txn.class, m -> execute(m.txn()));
        on(Fetch.class, m -> new News(own.subList(m.known(), own.size())));
        every(Duration.ofMillis(100), () -> peers().forEach(this::fetch));
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead())
            return op.with(store.containsKey(op.k()) ? store.get(op.k()).v() : null);
        var write = new Write(op.k(), op.v(), clock);
        clock += nodes().size();
        store.put(op.k(), write); // blamed
        own.add(write);
        return op;
    }

    private void fetch(String peer) {
        var news = rpc(peer, new Fetch(known.getOrDefault(peer, 0)));
        known.merge(peer, news.writes().size(), Integer::sum);
        for (var write : news.writes())
            store.merge(write.k(), write, (old, other) -> other.time() > old.time() ? other : old);
    }
}
