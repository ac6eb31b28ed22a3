//SOURCES GalleryNode.java
//SOURCES ../messages/TxnMessages.java

import java.util.HashMap;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Each node commits by itself and tells the other what it wrote, so two that read a key at once both write it. */
abstract class CommitsAloneNode extends GalleryNode implements TxnMessages {
    record Install(Map<String, JsonNode> writes) implements Request<InstallOk> {}

    record InstallOk() {}

    private final Map<String, JsonNode> store = new HashMap<>();

    CommitsAloneNode() {
        on(Txn.class, m -> {
            count();
            var writes = new HashMap<String, JsonNode>();
            var done = m.txn().stream().map(op -> carryOut(op, writes)).toList();
            for (var peer : peers()) go(() -> rpc(peer, new Install(writes)));
            return new TxnOk(done);
        });
        on(Install.class, m -> {
            store.putAll(m.writes());
            return new InstallOk();
        });
    }

    /** Called for each transaction, which does not need it. */
    abstract void count();

    private Op carryOut(Op op, Map<String, JsonNode> writes) {
        var key = op.k().toString();
        if (op.isRead()) return op.with(store.get(key));
        store.put(key, op.v());
        writes.put(key, op.v());
        return op;
    }
}
