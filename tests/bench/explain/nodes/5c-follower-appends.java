//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/MemoryLogNode.java
//MAIN LogNode

import java.util.ArrayList;
import node.Mutex;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The leader copies each message without its offset. A follower that misses one has all later ones at wrong offsets. */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    private final Mutex oneSendAtATime = new Mutex(this);

    LogNode() {
        on(Send.class, request -> isLeader() ? lead(request) : rpc(leader(), request));
        on(Append.class, copy -> append(copy.key(), copy.msg()));
        on(Poll.class, request -> poll(request.offsets()));
        ignoreCommits();
    }

    private SendOk lead(Send request) {
        var replies = new ArrayList<SendOk>();
        oneSendAtATime.run(() -> {
            replies.add(append(request.key(), request.msg()));
            peers().forEach(peer -> rpc(peer, new Append(request.key(), request.msg())));
        });
        return replies.getFirst();
    }
}
