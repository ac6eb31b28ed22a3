//SOURCES MemoryLogNode.java

/** Serves every request from its own memory, which is correct on a single node. */
abstract class OwnLogsNode extends MemoryLogNode {
    OwnLogsNode() {
        on(Send.class, request -> append(request.key(), request.msg()));
        on(Poll.class, request -> poll(request.offsets()));
        keepCommits();
    }
}
