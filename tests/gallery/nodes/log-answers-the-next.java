///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.List;
import java.util.TreeMap;

/** A send is answered with the offset after its own. */
final class LogNode extends MemoryLogNode {
    LogNode() {
        on(Send.class, m -> {
            var log = logOf(m.key());
            log.add(new Entry(log.size(), m.msg()));
            return new SendOk(log.size()); // blamed
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, from(key, offset)));
            return new PollOk(msgs); // blamed
        });
        ignoreCommits();
    }
}
