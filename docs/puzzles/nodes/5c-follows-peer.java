//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES WatermarkNode.java
//MAIN PeerFollowingNode

/** Returns nothing beyond the peer's latest offset. But this node's own counter may still be below that. */
final class PeerFollowingNode extends WatermarkNode {
    private long latestOffsetOfPeer;

    @Override
    SyncOk receiveSync(Sync sync) {
        for (var append : sync.appends()) {
            store(append);
            latestOffsetOfPeer = append.offset();
        }
        return new SyncOk();
    }

    @Override
    long watermark() {
        return latestOffsetOfPeer + 1;
    }

    void main() {
        serve();
    }
}
