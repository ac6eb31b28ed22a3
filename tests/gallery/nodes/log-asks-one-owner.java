///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

/** Each key has an owner. A poll of several keys goes as a whole to the owner of the first. */
final class LogNode extends MemoryLogNode {
    LogNode() {
        on(Send.class, m -> {
            if (!ownerOf(m.key()).equals(id())) return rpc(ownerOf(m.key()), m);
            var log = logOf(m.key());
            log.add(new Entry(log.size(), m.msg())); // blamed
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var owner =
                    m.offsets().keySet().stream().findFirst().map(this::ownerOf).orElse(id());
            if (!owner.equals(id())) return rpc(owner, m); // blamed
            return poll(m.offsets());
        });
        ignoreCommits();
    }
}
