//SOURCES ServiceNode.java

import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import node.Request;

/**
 * A state machine that a {@link ServiceNode} replicates. A subclass keeps its state in plain fields, and calls {@link
 * #on} and {@link #keepInSnapshots} in its constructor.
 *
 * <p>Every replica runs the same handlers for the same requests, in the same order. So a handler must depend on nothing
 * but its request, the state and {@link #now}. A service has no node, so it can neither send nor await.
 *
 * <p>Like the stages' files, this one names no package. The library's copy of them all is in the package {@code raft}.
 */
public abstract class Service {
    /** This service as Raft sees it. It is a separate object, so that a subclass can have methods such as save. */
    @SuppressWarnings("this-escape") // The machine only stores the reference until the first request.
    final transient ServiceMachine machine = new ServiceMachine(this);

    protected Service() {}

    /**
     * Declares a request. The handler may refuse it with an {@link node.RpcError}, which the client gets with its code.
     * An exception undoes nothing, so refuse before you change the state.
     */
    protected final <M extends Record & Request<R>, R extends Record> void on(Class<M> type, Function<M, R> handler) {
        machine.addHandler(type, handler);
    }

    /**
     * Declares state. Every field that a handler changes must be in a snapshot, unless it is {@code transient}. A
     * replica stops rather than take a snapshot that would lose or change a field. Several records are restored in the
     * order of their names.
     *
     * @param restore must discard the old state. It also runs whenever a snapshot is taken, to check it.
     */
    protected final <S extends Record> void keepInSnapshots(Class<S> type, Supplier<S> save, Consumer<S> restore) {
        machine.addPart(type, save, restore);
    }

    /**
     * Returns the time of the current request, which the clocks of a majority had reached. It is the same on every
     * replica, and never goes back.
     */
    protected final Instant now() {
        return machine.now();
    }

    /**
     * Runs a request's handler as a replica would at the given time, and checks that a snapshot keeps the state. This
     * is for unit tests.
     *
     * @throws IllegalStateException if a node replicates this service
     */
    @SuppressWarnings("unchecked") // on has checked that the handler of an M returns an R.
    public final <M extends Record & Request<R>, R extends Record> R call(M request, Instant timeOfRequest) {
        return (R) machine.callInTest(request, timeOfRequest);
    }
}
