///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.Kv;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Who sees that a key has no owner becomes its owner, without asking whether another one was quicker. */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    record Fetch(String key, int from) implements Request<FetchOk> {}

    record FetchOk(List<Entry> entries) {}

    private final Kv<String> owners = new Kv<>(this, Kv.LIN, String.class);
    private final Map<String, String> known = new HashMap<>();

    LogNode() {
        on(Send.class, m -> rpc(owner(m.key()), new Append(m.key(), m.msg())));
        on(Append.class, m -> {
            var log = logOf(m.key());
            log.add(new Entry(log.size(), m.msg()));
            return new SendOk(log.size() - 1);
        });
        on(Fetch.class, m -> new FetchOk(from(m.key(), m.from())));
        on(Poll.class, m -> {
            var msgs = new HashMap<String, List<Entry>>();
            for (var key : m.offsets().keySet())
                msgs.put(
                        key,
                        rpc(owner(key), new Fetch(key, m.offsets().get(key))).entries());
            return new PollOk(msgs);
        });
        ignoreCommits();
    }

    private String owner(String key) {
        if (known.containsKey(key)) return known.get(key);
        var owner = owners.read(key); // blamed
        if (owner.isEmpty()) owners.write(key, id()); // blamed
        known.put(key, owner.orElse(id()));
        return known.get(key);
    }
}
