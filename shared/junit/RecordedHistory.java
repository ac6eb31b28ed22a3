package junit;

import bench.checker.Findings;
import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.MachineChecker;
import bench.checker.linearizable.StateMachine;
import bench.history.History;
import bench.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A history from outside the simulator, such as that of real threads or a real database. Any thread may add to it.
 * Requests and replies can be any immutable values. Leave out an operation that certainly had no effect.
 */
public final class RecordedHistory<Q> {
    static final String UNDECIDED_ADVICE =
            "Use fewer clients or a shorter run, or override key, isReadOnly or canIgnore in the state machine.";

    /** An operation that may throw a checked exception, as JDBC calls do. */
    @FunctionalInterface
    public interface Action<R, E extends Exception> {
        /** Returns the reply. */
        R perform() throws E;
    }

    private record Event(long nanos, Op.Type type, int operation, String client, Exchange exchange) {}

    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger operations = new AtomicInteger();

    /** Performs and records an operation. If it throws, its outcome is unknown, and the exception passes through. */
    public <R, E extends Exception> R call(Q request, Action<R, E> operation) throws E {
        Event invocation = invoke(Long.toString(Thread.currentThread().threadId()), request, System.nanoTime());
        R reply = operation.perform();
        complete(invocation, reply, System.nanoTime());
        return reply;
    }

    /**
     * Adds an operation that succeeded. All times must come from one clock. Operations that share an instant overlap.
     *
     * @throws IllegalArgumentException if it ends before it starts
     */
    public void add(String client, Q request, Object reply, long startNanos, long endNanos) {
        if (endNanos < startNanos) {
            throw new IllegalArgumentException(request + " ends at " + endNanos + ", before its start at " + startNanos
                    + "; take both times from one monotonic clock");
        }
        complete(invoke(client, request, startNanos), reply, endNanos);
    }

    /** Adds an operation that may take effect at any time after its start, or never. */
    public void addUnknown(String client, Q request, long startNanos) {
        invoke(client, request, startNanos);
    }

    private Event invoke(String client, Q request, long nanos) {
        var invocation = new Event(nanos, Op.Type.INVOKE, operations.getAndIncrement(), client, Exchange.of(request));
        events.add(invocation);
        return invocation;
    }

    private void complete(Event invocation, Object reply, long nanos) {
        var exchange = new Exchange(invocation.exchange().request(), reply);
        events.add(new Event(nanos, Op.Type.OK, invocation.operation(), invocation.client(), exchange));
    }

    /** Returns the events so far, with times from the first of them, for a {@link MachineChecker}. */
    public History<Exchange> history() {
        List<Event> sorted = new ArrayList<>(events);
        sorted.sort(Comparator.comparingLong(Event::nanos).thenComparing(Event::type));
        List<Op<Exchange>> ops = new ArrayList<>();
        for (Event event : sorted) {
            long nanos = event.nanos() - sorted.getFirst().nanos();
            ops.add(new Op<>(
                    ops.size(), nanos, event.operation(), event.type(), event.exchange(), null, event.client()));
        }
        return new History<>(ops);
    }

    /** @throws AssertionError if the history is not linearizable, if that is undecided, or if nothing succeeded */
    public void assertLinearizable(StateMachine<?, Q> machine) {
        Findings findings = new MachineChecker<>(machine).check(history());
        if (!findings.isValid()) {
            throw new AssertionError(findings.anomalies().getFirst().text());
        }
        if (!findings.undecided().isEmpty()) {
            throw new AssertionError(findings.vacuous() + ". " + UNDECIDED_ADVICE);
        }
        if (findings.vacuous() != null) {
            throw new AssertionError("this history proves nothing: " + findings.vacuous());
        }
    }
}
