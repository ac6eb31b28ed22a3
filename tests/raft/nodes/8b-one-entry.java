//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8b.java
//MAIN OneEntryNode

/** The solution of stage 8b with one entry per message, so that an old entry can arrive without the leader's no-op. */
class OneEntryNode extends ReplicationNode {
    @Override
    void replicate(String peer) {
        long prevLogIndex = followers.get(peer).nextIndex - 1;
        var entries = log.entriesAfter(prevLogIndex, 1);
        send(peer, new AppendEntries(currentTerm, prevLogIndex, log.termAt(prevLogIndex), entries, commitIndex));
    }

    @Override
    void main() {
        serve();
    }
}
