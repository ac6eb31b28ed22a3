//SOURCES ServiceNode.java

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import node.Json;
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
    /** The name of the time in a snapshot on disk. It has spaces, so no record of a subclass has the same name. */
    private static final String TIME_PART = "service time, format 1";

    /** A change to this record needs a new format number in {@link #TIME_PART}. */
    private record SavedTime(Instant time) {}

    final CommandHandlers handlers = new CommandHandlers();
    final StateParts stateParts = new StateParts();

    /** The node is created after its service, so it runs these later, to accept each type of request. */
    final List<Consumer<ServiceNode>> registrations = new ArrayList<>();

    private Instant time = Instant.EPOCH;

    protected Service() {
        stateParts.add(TIME_PART, SavedTime.class, () -> new SavedTime(time), saved -> time = saved.time());
    }

    /**
     * Declares a request. The handler may refuse it with an {@link node.RpcError}, which the client gets with its code.
     * An exception undoes nothing, so refuse before you change the state.
     */
    protected final <M extends Record & Request<R>, R extends Record> void on(Class<M> type, Function<M, R> handler) {
        handlers.add(type, handler);
        registrations.add(node -> node.accept(type));
    }

    /**
     * Declares state. Every field that a handler changes must be in a snapshot, or a restart loses it. Several
     * records are restored in the order of their names.
     *
     * @param restore must discard the old state, because a running replica that has fallen behind calls it too
     */
    protected final <S extends Record> void keepInSnapshots(Class<S> type, Supplier<S> save, Consumer<S> restore) {
        String name = Json.typeOf(type);
        if (stateParts.has(name)) {
            throw new IllegalStateException(type.getSimpleName() + " is in snapshots already. Use another record");
        }
        stateParts.add(name, type, save, restore);
    }

    /** Returns the time of the current request. It is the same on every replica, and never goes back. */
    protected final Instant now() {
        return time;
    }

    /** Runs a request's handler as a replica would at the given time. This is for unit tests. */
    @SuppressWarnings("unchecked") // on has checked that the handler of an M returns an R.
    public final <M extends Record & Request<R>, R extends Record> R call(M request, Instant timeOfRequest) {
        advanceTo(timeOfRequest);
        return (R) handlers.run(request);
    }

    /** Requests get their times from the clocks of different nodes, so a later one may have an earlier time. */
    final void advanceTo(Instant timeOfRequest) {
        if (timeOfRequest.isAfter(time)) {
            time = timeOfRequest;
        }
    }
}
