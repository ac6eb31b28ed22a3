package bench.backend;

import node.Message;
import sim.event.Event;

/**
 * Observes a run of processes as it happens. A listener serves one run, and gets no call after that run has returned.
 *
 * <p>{@link #sent} and {@link #received} are called one at a time, and the run waits for them. {@link #logged} is
 * called on a separate thread for each node, at the same time as the other methods.
 */
public interface WireListener {
    /** Ignores everything. */
    WireListener NONE = new WireListener() {};

    /** A node wrote a line to stderr. The line is complete, without its line ending. */
    default void logged(String node, String line) {}

    /**
     * A node, service or client sent a message.
     *
     * @param id the message's number in this run, from 0
     * @param message must not be modified
     */
    default void sent(long id, Message message) {}

    /** A message was delivered. A lost message never is, and a duplicated message is delivered twice. */
    default void received(long id, Message message) {}

    /** Calls {@link #sent} or {@link #received} for an event of the run's trace. */
    default void observe(Event event) {
        if (event instanceof Event.Sent sent) {
            sent(sent.message(), sent.content());
        } else if (event instanceof Event.Received received) {
            received(received.message(), received.content());
        }
    }
}
