///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredLogNode.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Loop;

/** Each key has an owner by its hash, which keeps the log in lin-kv and writes one message after the other. */
final class LogNode extends StoredLogNode {
    private final Map<String, Loop.Await<Void>> lastSends = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            if (!ownerOf(m.key()).equals(id())) return rpc(ownerOf(m.key()), m);
            var before = lastSends.get(m.key());
            Loop.Await<Void> done = promise();
            lastSends.put(m.key(), done);
            if (before != null) before.get(); // blamed
            var log = new ArrayList<>(lists.read(m.key()).orElse(List.of()));
            log.add(m.msg());
            lists.write(m.key(), log); // blamed
            done.complete(null);
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> pollWithoutEmptyKeys(m.offsets()));
        keepCommits();
    }
}
