//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8b.java
//MAIN PlainHeartbeatsNode

/** A follower that has the whole log gets the heartbeat of stage 8a, which has no reply. */
class PlainHeartbeatsNode extends ReplicationNode {
    @Override
    void replicate(String peer) {
        if (followers.get(peer).matchIndex == log.lastIndex()) {
            send(peer, new Heartbeat(currentTerm));
        } else {
            super.replicate(peer);
        }
    }

    @Override
    void main() {
        serve();
    }
}
