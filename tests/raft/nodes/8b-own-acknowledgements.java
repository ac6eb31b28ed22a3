//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8b.java
//MAIN OwnAcknowledgementsNode

import node.Notice;

/** A follower acknowledges an odd index in a message of its own. An idle cluster stays at index 1. */
class OwnAcknowledgementsNode extends ReplicationNode {
    record Stored(long term, long index) implements Notice {}

    OwnAcknowledgementsNode() {
        on(
                Stored.class,
                (stored, peer) -> receiveReply(new AppendEntriesReply(stored.term(), true, stored.index(), 0), peer));
    }

    @Override
    void acknowledge(String sender, long matchIndex) {
        if (matchIndex % 2 == 1) {
            send(sender, new Stored(currentTerm, matchIndex));
        } else {
            super.acknowledge(sender, matchIndex);
        }
    }

    @Override
    void main() {
        serve();
    }
}
