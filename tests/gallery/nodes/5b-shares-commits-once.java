///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults loss
// warned of: committed-offset-unseen
// seeds: 20

import java.util.Map;
import node.Notice;

/** A node sends each commit to its peers only once, so a peer never lists a commit that the network has dropped. */
final class LogNode extends MemoryLogNode {
    record Share(Map<String, Long> offsets) implements Notice {}

    LogNode() {
        on(Send.class, request -> isLeader() ? append(request.key(), request.msg()) : rpc(leader(), request));
        on(Poll.class, request -> isLeader() ? pollWithoutEmptyKeys(request.offsets()) : rpc(leader(), request));
        keepCommits();
        on(Share.class, share -> super.commit(share.offsets()));
    }

    @Override
    void commit(Map<String, Long> offsets) {
        super.commit(offsets);
        peers().forEach(peer -> send(peer, new Share(offsets)));
    }
}
