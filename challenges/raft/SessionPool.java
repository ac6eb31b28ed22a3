import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import node.Node;

/**
 * Turns operations into commands. In the Raft paper each client has a session. Maelstrom's clients have none, so the
 * node that receives a request lends it one, as a connection pool lends connections.
 */
final class SessionPool {
    private final Node node;
    private final Deque<String> idleSessions = new ArrayDeque<>();
    private long lastSequence;

    SessionPool(Node node) {
        this.node = node;
    }

    /** Calls {@code submit} with a command whose session has no other command until that call ends. */
    Result run(Operation operation, Function<Command, Result> submit) {
        String session = idleSessions.isEmpty() ? newSession() : idleSessions.pop();
        lastSequence++;
        try {
            return submit.apply(new Command(session, lastSequence, operation));
        } finally {
            idleSessions.push(session);
        }
    }

    /** The name is random because a restarted node counts from 1 again, and must not continue an old session. */
    private String newSession() {
        return node.id() + "-" + Long.toUnsignedString(node.random().nextLong(), Character.MAX_RADIX);
    }
}
