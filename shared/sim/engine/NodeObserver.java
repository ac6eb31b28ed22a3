package sim.engine;

import java.util.Optional;
import node.Node;

/** Follows the simulated nodes under test. Unlike a recorder, it is cheap enough for every run. */
public interface NodeObserver {
    NodeObserver NONE = new NodeObserver() {};

    /** A new incarnation has been constructed. */
    default void started(String id, Node node) {}

    /** Runs a task of a node. It handles the message, or was started by a timer if there is none. */
    default void run(String id, Optional<Envelope> message, Runnable task) {
        task.run();
    }

    /** The calling task is sending a message. */
    default void sent(Envelope message) {}

    /** The calling task is about to declare an invariant, which may end the run. */
    default void declaring(String name, Object value) {}

    /** The calling task is replacing one of its node's files. */
    default void replacing(String file, byte[] contents) {}

    /** Bytes have become durable. They follow the file's earlier bytes, or replace them if {@code offset} is 0. */
    default void saved(String id, String file, byte[] bytes, int offset) {}

    default void crashed(String id) {}
}
