//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES 5c-cached-end.java
//MAIN OffsetPushingNode

import node.Request;

/** Updates its peers' hints after each send. A late update moves a hint back. */
final class OffsetPushingNode extends CachedEndNode {
    record NextOffset(String key, long offset) implements Request<NextOffsetOk> {}

    record NextOffsetOk() {}

    OffsetPushingNode() {
        on(NextOffset.class, update -> {
            hints.put(update.key(), update.offset());
            return new NextOffsetOk();
        });
    }

    @Override
    SendOk append(Send request) {
        SendOk reply = super.append(request);
        var update = new NextOffset(request.key(), reply.offset() + 1);
        for (var peer : peers()) {
            go(() -> retry(() -> rpc(peer, update)));
        }
        return reply;
    }

    @Override
    void main() {
        serve();
    }
}
