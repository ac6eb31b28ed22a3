package sim.event;

import java.util.List;
import java.util.Optional;
import node.Message;
import sim.fault.Act;
import sim.runtime.NodeEnded;
import tools.jackson.databind.JsonNode;

/** Something that happened in a run. Messages and tasks have numbers, each of its own sequence. */
public sealed interface Event {
    /** When, by the world's clock. */
    long timeNanos();

    /**
     * A client thread begins an operation.
     *
     * @param op the invocation's index in the history
     */
    record Invoked(long timeNanos, int op, String client, String server) implements Event {}

    /** An operation ends, well or not. */
    record Completed(long timeNanos, int op, String client) implements Event {}

    /**
     * A message sets out.
     *
     * @param task the sender's, where it is a task of a node, a service or a client
     * @param place the line that sent it; an answer that the kernel sends for a handler has none
     */
    record Sent(long timeNanos, int message, Message content, Optional<Integer> task, Optional<Place> place)
            implements Event {}

    /** A message does not arrive, because of {@code act}. */
    record Lost(long timeNanos, int message, Act act) implements Event {}

    /** {@code act} is about this message only: it is lost, held back, or comes twice. */
    record Befell(long timeNanos, int message, Act act) implements Event {}

    /** {@code act}, which is about more than one message, begins. */
    record Began(long timeNanos, Act act) implements Event {}

    /** It is over. */
    record Over(long timeNanos, Act act) implements Event {}

    /** A message arrives, and a task of the receiver's begins. */
    record Received(long timeNanos, int message, Message content, int task, String node) implements Event {}

    /**
     * A timer goes off, and a task of its owner's begins.
     *
     * @param setBy the task that set it
     */
    record Woke(long timeNanos, int task, String node, Optional<Integer> setBy) implements Event {}

    /**
     * A node's state changes. A field of a field is {@code a.b}, an entry of a map {@code a[key]}.
     *
     * @param before a string or a list of strings; null where there was nothing
     * @param after likewise
     * @param place the line that changed it; null where it was none of the node's
     */
    record Changed(long timeNanos, int task, String node, String field, Object before, Object after, Place place)
            implements Event {}

    /** From here on no change of any node's state is noted: there is too much to look at. */
    record Unseen(long timeNanos) implements Event {}

    /**
     * A node writes a line to its log.
     *
     * @param place the line that wrote it; what has no end is written when the node stops, by none
     */
    record Logged(long timeNanos, String node, String line, Optional<Place> place) implements Event {}

    /** A node calls {@link node.Invariants#agree}. */
    record Declared(long timeNanos, String node, String name, JsonNode value, Optional<Place> place) implements Event {}

    /** A sync of a node's disk completes. */
    record Synced(long timeNanos, String node) implements Event {}

    /** A task awaits something, and others may run. */
    record Awaits(long timeNanos, int task, String node, Optional<Place> place) implements Event {}

    /**
     * A task ends the wait of another task on the same node: it delivers a reply, is the timer of a timeout or a sleep,
     * or completes a promise. The waiter {@linkplain Resumes resumes} after this task ends or awaits.
     */
    record Signalled(long timeNanos, int task, String node, int waiter) implements Event {}

    /**
     * A task ends with an exception. That includes an {@code RpcError}, with which a handler or the kernel rejects a
     * message, for example one that has no handler.
     *
     * @param type the class name of the exception's root cause
     * @param message the root cause's message, possibly empty; to be quoted, never parsed
     * @param errorCode the code of an {@code RpcError}
     * @param frames the distinct lines of the node's own source on the stack, the origin first. An {@code RpcError} has
     *     no stack trace, so it gets the last line that the task ran, if it ran any.
     */
    record Threw(
            long timeNanos,
            int task,
            String node,
            String type,
            String message,
            Optional<Integer> errorCode,
            List<Place> frames)
            implements Event {
        /** Whether the simulator stopped the node, for example at an exit. Then the message says what the node did. */
        public boolean isStop() {
            return type.equals(NodeEnded.class.getName());
        }
    }

    /** A task goes on after an await. */
    record Resumes(long timeNanos, int task, String node) implements Event {}

    /**
     * A task has come to its end.
     *
     * @param place the last line of it that did something
     */
    record Ended(long timeNanos, int task, String node, Optional<Place> place) implements Event {}
}
