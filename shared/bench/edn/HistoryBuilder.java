package bench.edn;

import bench.history.BadHistory;
import bench.history.History;
import bench.history.Installation;
import bench.history.Op;
import bench.history.Position;
import bench.history.TimeOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds a history from the events of a file, and checks that invocations and completions pair up. The order of the
 * file is the order of the history, unless {@link Notation#isOrderedByTime}. An event needs no time and no index.
 */
final class HistoryBuilder<A> {
    /** The key under which an event of our JSON lines carries a part of the history's installations. */
    private static final String INSTALLED_WRITES = "installed_writes";

    private final Notation<A> notation;
    private final List<Op<A>> ops = new ArrayList<>();
    private final List<Installation> installations = new ArrayList<>();
    private final Map<Integer, Op<A>> pendingByProcess = new LinkedHashMap<>();
    private final Map<Integer, Event> pendingEvents = new HashMap<>();
    private final Map<Integer, Position> lastCompletionByProcess = new HashMap<>();
    private int finalPhase = Integer.MAX_VALUE;
    private long lastLine;
    private long lastIndex = -1;

    /** The first event of a client. It decides whether the file has processes, and whether it has invocations. */
    private Event first;

    HistoryBuilder(Notation<A> notation) {
        this.notation = notation;
    }

    /** Says how far the file was read, for an error that has no line of its own. */
    String progress() {
        return lastLine == 0 ? "" : " after line " + lastLine;
    }

    void add(Object value, Position start) {
        var event = new Event(value, start.line() == lastLine ? start : new Position(start.line(), 0));
        lastLine = start.line();
        requireAscendingIndex(event);
        if (event.get("process") instanceof String) {
            addNemesisEvent(event);
        } else {
            addClientEvent(event);
        }
        if (event.has(INSTALLED_WRITES)) {
            addInstalledWrites(event);
        }
    }

    HistoryReader.Recording<A> finish() {
        if (ops.isEmpty()) {
            throw new BadHistory("the history contains no client operations");
        }
        var assumptions = new ArrayList<String>();
        if (!hasProcesses()) {
            assumptions.add("the history has no :process, so each operation counts as a different client");
        }
        if (!hasInvocations()) {
            assumptions.add("the history has no invocations, so each operation counts as ending before the next began");
        }
        var history = new History<>(List.copyOf(ops), Math.min(finalPhase, ops.size()), List.copyOf(installations));
        if (notation.isOrderedByTime() && lastIndex < 0 && history.hasTimes() && !isInTimeOrder()) {
            assumptions.add(
                    "the history has no :index, so :time orders it, and operations that share an instant overlap");
            history = TimeOrder.of(history.operations());
        }
        return new HistoryReader.Recording<>(history, List.copyOf(assumptions));
    }

    private boolean isInTimeOrder() {
        return ops.stream().sorted(TimeOrder.comparator()).toList().equals(ops);
    }

    private boolean hasProcesses() {
        return first.has("process");
    }

    private boolean hasInvocations() {
        return first.type() == Op.Type.INVOKE || !notation.allowsOmittedInvocations();
    }

    private void requireAscendingIndex(Event event) {
        if (event.get("index") instanceof Long index) {
            if (index <= lastIndex) {
                throw event.invalid(":index " + index + " comes after :index " + lastIndex);
            }
            lastIndex = index;
        }
    }

    private void addNemesisEvent(Event event) {
        if (!event.get("process").equals(EdnHistory.NEMESIS) && event.type() != Op.Type.INFO) {
            throw event.invalid(":process is " + event.shown("process") + "; it must be a number or :nemesis");
        }
        if (!EdnHistory.INSTALLED.equals(event.get("f"))) {
            return;
        }
        installations.add(installation(event.get("value"))
                .orElseThrow(() -> event.invalid("the :value of :" + EdnHistory.INSTALLED + " is "
                        + event.shown("value") + "; it must be [node key value]")));
    }

    private void addInstalledWrites(Event event) {
        Supplier<BadHistory> malformed = () -> event.invalid(":" + INSTALLED_WRITES + " is "
                + event.shown(INSTALLED_WRITES) + "; it must be a list of [node key value]");
        if (!(event.get(INSTALLED_WRITES) instanceof List<?> writes)) {
            throw malformed.get();
        }
        for (Object write : writes) {
            installations.add(installation(write).orElseThrow(malformed));
        }
    }

    private static Optional<Installation> installation(Object triple) {
        if (triple instanceof List<?> parts && parts.size() == 3 && parts.getFirst() instanceof String store) {
            return Optional.of(new Installation(store, parts.get(1), parts.get(2)));
        }
        return Optional.empty();
    }

    private void addClientEvent(Event event) {
        var type = event.type();
        if (first == null) {
            first = event;
        }
        if (event.has("process") != hasProcesses()) {
            throw event.invalid(":process is " + event.shown("process") + ", but it is " + first.shown("process")
                    + " on " + first.position() + "; give a process for every event or for none");
        }
        if (Boolean.TRUE.equals(event.get(EdnHistory.FINAL))) {
            finalPhase = Math.min(finalPhase, ops.size());
        }
        if (type == Op.Type.INVOKE && !hasInvocations()) {
            throw first.invalid("the history starts with a completion that was never invoked; is its start missing?");
        }
        if (type == Op.Type.INVOKE || !hasInvocations()) {
            invoke(event);
        }
        if (type != Op.Type.INVOKE) {
            complete(event, type);
        }
    }

    private void invoke(Event event) {
        int process = hasProcesses() ? process(event) : ops.size();
        var invocation = append(event, process, Op.Type.INVOKE, action(event, Op.Type.INVOKE, null));
        pendingEvents.put(process, event);
        var pending = pendingByProcess.put(process, invocation);
        if (pending != null) {
            throw event.invalid(invocation.client() + " invokes :" + invocation.f() + " before its :" + pending.f()
                    + " on " + pending.position() + " has completed");
        }
    }

    private void complete(Event event, Op.Type type) {
        int process = hasProcesses() ? process(event) : onlyMatchingProcess(event, type);
        var invocation = pendingByProcess.remove(process);
        var action = completedAction(event, type, invocation);
        var completion = append(event, process, type, action);
        var earlier = lastCompletionByProcess.put(process, event.position());
        if (invocation == null) {
            throw event.invalid(completion.client() + " completes :" + completion.f() + ", which "
                    + (earlier == null ? "it never invoked" : "already completed on " + earlier));
        }
        Event invoked = pendingEvents.remove(process);
        if (!matches(invocation, action)) {
            String field = differingField(invoked, event);
            throw event.invalid(completion.client() + " completes a different operation than it invoked on "
                    + invocation.position() + contrast(field, invoked, event));
        }
        if (notation.isOrderedByTime() && completion.hasTime() && completion.timeNanos() < invocation.timeNanos()) {
            throw event.invalid(completion.client() + " completes an operation before it invoked it on "
                    + invocation.position() + contrast("time", invoked, event) + "; use one monotonic clock");
        }
    }

    private static String differingField(Event invoked, Event completed) {
        return Stream.of("f", "key")
                .filter(field -> invoked.has(field) && completed.has(field))
                .filter(field -> !invoked.get(field).equals(completed.get(field)))
                .findFirst()
                .orElse("value");
    }

    private static String contrast(String field, Event invoked, Event completed) {
        return ": :" + field + " is " + completed.shown(field) + " here, and " + invoked.shown(field) + " there";
    }

    /** Guessing between two invocations could turn a correct history into a violation, so that is refused. */
    private int onlyMatchingProcess(Event event, Op.Type type) {
        List<Op<A>> candidates = candidates(event, type);
        if (candidates.isEmpty()) {
            throw event.invalid("this event completes an operation that was never invoked");
        }
        if (candidates.size() > 1) {
            throw event.invalid("this event could complete the invocation on "
                    + candidates.getFirst().position() + " or the one on "
                    + candidates.getLast().position() + "; add :process to every event");
        }
        return candidates.getFirst().process();
    }

    /** Returns the pending invocations that an event without a process could complete. */
    private List<Op<A>> candidates(Event event, Op.Type type) {
        List<Op<A>> pending = List.copyOf(pendingByProcess.values());
        Op<A> onlyPending = pending.size() == 1 ? pending.getFirst() : null;
        if (type == Op.Type.OK) {
            A action = action(event, type, onlyPending);
            return pending.stream()
                    .filter(invocation -> matches(invocation, action))
                    .toList();
        }
        String name = name(event, onlyPending);
        List<Op<A>> sameName = pending.stream()
                .filter(invocation -> invocation.f().equals(name))
                .toList();
        List<Op<A>> sameValue = sameName.stream()
                .filter(invocation -> matchingAction(event, type, invocation).isPresent())
                .toList();
        return sameValue.isEmpty() ? sameName : sameValue;
    }

    /**
     * Only an {@code :ok} must have a meaningful value. Jepsen's clients put anything in an {@code :info} or a
     * {@code :fail}, such as {@code :timed-out}, and then the invocation says what was attempted.
     */
    private A completedAction(Event event, Op.Type type, Op<A> invocation) {
        if (type == Op.Type.OK || invocation == null || !name(event, invocation).equals(invocation.f())) {
            return action(event, type, invocation);
        }
        return matchingAction(event, type, invocation).orElse(invocation.action());
    }

    /** Returns the event's action, if its value is well formed and fits the invocation. */
    private Optional<A> matchingAction(Event event, Op.Type type, Op<A> invocation) {
        try {
            A action = notation.read(type, invocation.f(), event.get("value"), event.fields());
            return matches(invocation, action) ? Optional.of(action) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private boolean matches(Op<A> invocation, A completed) {
        return invocation.action().getClass() == completed.getClass()
                && notation.canEnd(invocation.action(), completed);
    }

    private static int process(Event event) {
        return (int) event.number("process", Integer.MAX_VALUE);
    }

    private Op<A> append(Event event, int process, Op.Type type, A action) {
        long timeNanos = event.has("time") ? event.number("time", Long.MAX_VALUE) : Op.NO_TIME;
        var error = type == Op.Type.INVOKE ? null : ErrorNotation.read(event.fields());
        var clientId = hasProcesses() ? null : Op.ANONYMOUS;
        var op = new Op<>(ops.size(), timeNanos, process, type, action, error, clientId, event.position());
        ops.add(op);
        return op;
    }

    /** @param invocation the invocation that the event completes; null if there is none, or if it is not known */
    private A action(Event event, Op.Type type, Op<A> invocation) {
        var name = name(event, invocation);
        try {
            return notation.read(type, name, event.get("value"), event.fields());
        } catch (IllegalArgumentException e) {
            throw event.invalid(
                    "the :value of :" + name + " is " + event.shown("value") + "; it must be " + e.getMessage());
        }
    }

    /** An event may omit {@code :f} if its invocation has one, or if the workload has only one operation. */
    private String name(Event event, Op<A> invocation) {
        var names = notation.names();
        if (event.get("f") instanceof String f && names.contains(f)) {
            return f;
        }
        if (!event.has("f") && invocation != null) {
            return invocation.f();
        }
        if (!event.has("f") && names.size() == 1) {
            return names.getFirst();
        }
        throw event.invalid(
                ":f is " + event.shown("f") + "; the workload's operations are " + String.join(", ", names));
    }
}
