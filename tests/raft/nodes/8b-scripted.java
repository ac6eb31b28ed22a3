//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8b.java
//MAIN ScriptedNode

import java.util.List;
import java.util.stream.LongStream;
import node.Request;

/** The solution of stage 8b for a script: it campaigns only on request, and sends one entry per message. */
class ScriptedNode extends ReplicationNode {
    record Campaign() implements Request<CampaignOk> {}

    record CampaignOk() {}

    record Inspect() implements Request<InspectOk> {}

    record InspectOk(boolean leading, List<Long> terms, long commitIndex) {}

    ScriptedNode() {
        on(Campaign.class, _ -> {
            super.startElection();
            return new CampaignOk();
        });
        on(Inspect.class, _ -> new InspectOk(role == Role.LEADER, terms(), commitIndex));
    }

    private List<Long> terms() {
        return LongStream.rangeClosed(1, log.lastIndex()).mapToObj(log::termAt).toList();
    }

    @Override
    void startElection() {}

    /** The empty message finds out where the logs differ, even while the script withholds the newest entry. */
    @Override
    void sendHeartbeat(String peer) {
        sendEntries(peer, 0);
        replicate(peer);
    }

    @Override
    void replicate(String peer) {
        sendEntries(peer, 1);
    }

    private void sendEntries(String peer, int limit) {
        long prevLogIndex = followers.get(peer).nextIndex - 1;
        var entries = log.entriesAfter(prevLogIndex, limit);
        send(peer, new AppendEntries(currentTerm, prevLogIndex, log.termAt(prevLogIndex), entries, commitIndex));
    }

    @Override
    void main() {
        serve();
    }
}
