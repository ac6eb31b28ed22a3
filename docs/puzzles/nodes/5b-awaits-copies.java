//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES 5b-copies.java
//MAIN AwaitingNode

/** Replies to a send only when every peer has the message. That orders one producer's copies, but not two producers'. */
final class AwaitingNode extends CopyingNode {
    @Override
    SendOk append(Send request) {
        long offset = takeOffsetFromLinKv(request.key());
        store(request.key(), offset, request.msg());
        var copy = new Replicate(request.key(), offset, request.msg());
        for (var peer : peers()) {
            retry(() -> rpc(peer, copy));
        }
        return new SendOk(offset);
    }

    @Override
    void main() {
        serve();
    }
}
