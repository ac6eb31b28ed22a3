//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/parts/MemoryLogNode.java
//MAIN DeadlockNode

import node.Mutex;

/**
 * A wrong solution to stage 5c. The first node keeps all logs, and the other forwards requests to it. After its tenth
 * send, the forwarding node takes a lock that it holds already. From then on its sends block, and all else works.
 */
final class DeadlockNode extends MemoryLogNode {
    private static final int SENDS_PER_REPORT = 10;

    private final Mutex statistics = new Mutex(this);
    private int forwardedSends;

    DeadlockNode() {
        on(Send.class, request -> isLeader() ? append(request.key(), request.msg()) : forward(request));
        on(Poll.class, request -> isLeader() ? poll(request.offsets()) : rpc(leader(), request));
        on(CommitOffsets.class, request -> isLeader() ? commit(request) : rpc(leader(), request));
        on(ListCommittedOffsets.class, request -> isLeader() ? list(request) : rpc(leader(), request));
    }

    private SendOk forward(Send request) {
        statistics.run(() -> {
            forwardedSends++;
            if (forwardedSends % SENDS_PER_REPORT == 0) {
                report();
            }
        });
        return rpc(leader(), request);
    }

    private void report() {
        statistics.run(() -> log("forwarded " + forwardedSends + " sends"));
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        commit(request.offsets());
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        return new ListCommittedOffsetsOk(committedOffsets(request.keys()));
    }
}
