package bench.steps;

import bench.steps.Violation.Note;
import java.util.List;
import java.util.Optional;
import node.Loop;
import sim.engine.Envelope;
import tools.jackson.databind.JsonNode;

/** One task of a node: the handler of a message, or of a timer. */
final class NodeTask {
    private final String node;
    private final Optional<Envelope> message;
    private final String type;
    private final boolean handlesRaftMessage;
    private final Loop loop;
    private final long firstTurn;
    private final long startNanos;

    /** The node's term when the task began. */
    long termAtStart;

    boolean hasChangedLog;

    private Object lastEntry;
    private long lastIndex;

    NodeTask(String node, Optional<Envelope> message, Loop loop) {
        this.node = node;
        this.message = message;
        this.type = message.isPresent() ? message.get().message().type() : "";
        this.handlesRaftMessage = message.isPresent() && Starter.RAFT_TYPES.contains(type);
        this.loop = loop;
        this.firstTurn = loop.turns();
        this.startNanos = loop.nanoTime();
    }

    /** Returns the type of its message, or the empty string. */
    String type() {
        return type;
    }

    boolean handlesRaftMessage() {
        return handlesRaftMessage;
    }

    boolean isRecovery() {
        return type.equals("init");
    }

    boolean mayRestoreSnapshot() {
        return isRecovery() || type.equals("install_snapshot");
    }

    Envelope envelope() {
        return message.orElseThrow();
    }

    JsonNode field(String name) {
        return envelope().message().body().path(name);
    }

    /** Returns false if the task is only passing the same entry on to the next method that stores it. */
    boolean isNewEntry(long index, Object entry) {
        boolean isNew = index != lastIndex || entry != lastEntry;
        lastIndex = index;
        lastEntry = entry;
        return isNew;
    }

    boolean hasAwaited() {
        return loop.turns() != firstTurn;
    }

    long startNanos() {
        return startNanos;
    }

    long nowNanos() {
        return loop.nanoTime();
    }

    Note note(String effect, Optional<Envelope> sent) {
        return new Note(nowNanos(), node, message, Optional.empty(), effect, sent, List.of());
    }
}
