package junit;

import bench.checker.Findings;
import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.MachineChecker;
import bench.checker.linearizable.StateMachine;
import bench.checker.linearizable.Values;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import bench.history.TimeOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A history from outside the simulator, such as that of real threads or a real database. Any thread may add to it.
 * Requests and replies can be any values, but must not be modified once they are recorded. Leave out an
 * operation that certainly had no effect.
 *
 * <p>A check fails if three or more requests of one class all threw or timed out, and no reply shows their effect. Strings
 * are grouped by their first word. If one class serves for all requests, override {@link StateMachine#isReadOnly}, so that
 * a read must succeed.
 */
public final class RecordedHistory<Q> {
    static final String UNDECIDED_ADVICE =
            "Use fewer clients or a shorter run, or override key, isReadOnly, canIgnore or timeLimit in the state"
                    + " machine.";

    /** A history that is written by hand often has one or two operations that time out on purpose. */
    private static final int MIN_FAILED_ATTEMPTS = 3;

    private static final Pattern WORD = Pattern.compile("\\b[A-Za-z_]+\\b");

    /** An operation that may throw a checked exception, as JDBC calls do. */
    @FunctionalInterface
    public interface Action<R, E extends Exception> {
        /** Returns the reply. */
        R perform() throws E;
    }

    /** A request or a reply at the time when it was recorded. */
    private record Event(Object value, int fingerprint, long nanos) {
        Event(Object value, long nanos) {
            this(value, Values.fingerprint(value), nanos);
        }
    }

    private static final class Entry {
        final String client;
        final Event request;

        /** Null while the outcome is unknown. */
        volatile Event reply;

        Entry(String client, Event request) {
            this.client = client;
            this.request = request;
        }

        /** Returns the request's class, or the first word without digits of a string or an enum constant. */
        String kind() {
            Object value = request.value();
            if (value == null || value instanceof String || value instanceof Enum) {
                return WORD.matcher(String.valueOf(value))
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse("request");
            }
            return value.getClass().getSimpleName();
        }
    }

    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();

    /** Performs and records an operation. If it throws, its outcome is unknown, and the exception passes through. */
    public <R, E extends Exception> R call(Q request, Action<R, E> operation) throws E {
        Entry entry = invoke(Long.toString(Thread.currentThread().threadId()), request, System.nanoTime());
        R reply = operation.perform();
        entry.reply = new Event(reply, System.nanoTime());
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
        invoke(client, request, startNanos).reply = new Event(reply, endNanos);
    }

    /** Adds an operation that may take effect at any time after its start, or never. */
    public void addUnknown(String client, Q request, long startNanos) {
        invoke(client, request, startNanos);
    }

    private Entry invoke(String client, Q request, long nanos) {
        var entry = new Entry(client, new Event(request, nanos));
        entries.add(entry);
        return entry;
    }

    /** Returns the events so far, with times from the first of them, for a {@link MachineChecker}. */
    public History<Exchange> history() {
        requireUnmodified(
                "after it was recorded; record a copy, and do not reuse a buffer or return a live collection");
        return historyOf(List.copyOf(entries));
    }

    private static History<Exchange> historyOf(List<Entry> recorded) {
        long origin = recorded.stream()
                .mapToLong(entry -> entry.request.nanos())
                .min()
                .orElse(0);
        return TimeOrder.of(
                recorded.stream().map(entry -> operation(entry, origin)).toList());
    }

    private static Operation<Exchange> operation(Entry entry, long origin) {
        Exchange request = Exchange.of(entry.request.value());
        var invocation = new Op<>(0, entry.request.nanos() - origin, 0, Op.Type.INVOKE, request, null, entry.client);
        Event reply = entry.reply;
        if (reply == null) {
            return new Operation<>(invocation, null);
        }
        var exchange = new Exchange(request.request(), reply.value());
        return new Operation<>(
                invocation, new Op<>(0, reply.nanos() - origin, 0, Op.Type.OK, exchange, null, entry.client));
    }

    private void requireUnmodified(String when) {
        for (Entry entry : entries) {
            for (Event event : Arrays.asList(entry.request, entry.reply)) {
                if (event != null && event.fingerprint() != Values.fingerprint(event.value())) {
                    throw new IllegalArgumentException("a "
                            + event.value().getClass().getTypeName() + ", the "
                            + (event == entry.request ? "request" : "reply") + " of client " + entry.client + "'s "
                            + Exchange.of(entry.request.value()) + ", was modified " + when);
                }
            }
        }
    }

    /**
     * @throws AssertionError if the history is not linearizable, if that is undecided, or if some kind of request
     *     neither succeeded nor had a visible effect in three or more attempts
     * @throws IllegalArgumentException if the machine, a request or a reply breaks a rule of {@link StateMachine}
     */
    public void assertLinearizable(StateMachine<?, Q> machine) {
        Findings findings = new MachineChecker<>(machine).check(history());
        requireUnmodified("during the check; step() must not change it, and a state must hold a copy of it");
        if (!findings.isValid()) {
            throw new AssertionError(findings.anomalies().getFirst().text());
        }
        if (!findings.undecided().isEmpty()) {
            throw new AssertionError(findings.vacuous() + ". " + UNDECIDED_ADVICE);
        }
        if (findings.vacuous() != null) {
            throw new AssertionError("this history proves nothing: " + findings.vacuous());
        }
        requireEvidenceOfEachKind(machine);
    }

    /** Requests with an unknown outcome are evidence only if some reply cannot be explained without them. */
    private void requireEvidenceOfEachKind(StateMachine<?, Q> machine) {
        Map<String, List<Entry>> byKind =
                entries.stream().collect(Collectors.groupingBy(Entry::kind, TreeMap::new, Collectors.toList()));
        byKind.forEach((kind, attempts) -> {
            if (attempts.size() < MIN_FAILED_ATTEMPTS || attempts.stream().anyMatch(entry -> entry.reply != null)) {
                return;
            }
            History<Exchange> others = historyOf(
                    entries.stream().filter(entry -> !entry.kind().equals(kind)).toList());
            if (new MachineChecker<>(machine).verdict(others) == MachineChecker.Verdict.LINEARIZABLE) {
                throw new AssertionError("this history proves nothing: no " + kind + " succeeded in " + attempts.size()
                        + " attempts. Find out why they threw or timed out.");
            }
        });
    }
}
