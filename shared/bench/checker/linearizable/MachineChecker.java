package bench.checker.linearizable;

import bench.checker.Checker;
import bench.checker.Findings;
import bench.history.History;
import bench.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges a history against a {@link StateMachine}, with one search for each key. The searches take turns, and the first
 * violation ends the check. So a hard key cannot hide a violation in another.
 */
public final class MachineChecker<S, Q> implements Checker<Exchange> {
    public static final String NONLINEARIZABLE = "nonlinearizable";

    /** How many configurations the searches that wait for their turn may keep in memory together. */
    private static final long MAX_WAITING_CONFIGURATIONS = 500_000;

    public enum Verdict {
        LINEARIZABLE,
        NOT_LINEARIZABLE,
        UNDECIDED
    }

    private record Decision<S, Q>(Optional<Counterexample<S, Q>> violation, List<String> undecided) {}

    private final StateMachine<S, Q> machine;
    private final long patience;

    public MachineChecker(StateMachine<S, Q> machine) {
        this(machine, Long.MAX_VALUE);
    }

    /** @param patience the effort after which a key is left undecided, in comparisons of configurations */
    public MachineChecker(StateMachine<S, Q> machine, long patience) {
        this.machine = machine;
        this.patience = patience;
    }

    @Override
    public Set<String> anomalies() {
        return Set.of(NONLINEARIZABLE);
    }

    /** Returns only the verdict, which saves the searches around a violation that confirm and explain it. */
    public Verdict verdict(History<Exchange> history) {
        Decision<S, Q> decision = decide(history);
        if (decision.violation().isPresent()) {
            return Verdict.NOT_LINEARIZABLE;
        }
        return decision.undecided().isEmpty() ? Verdict.LINEARIZABLE : Verdict.UNDECIDED;
    }

    @Override
    public Findings check(History<Exchange> history) {
        Decision<S, Q> decision = decide(history);
        if (decision.violation().isPresent()) {
            return Findings.of(List.of(decision.violation().get().anomaly()), null);
        }
        if (!decision.undecided().isEmpty()) {
            return Findings.undecided(List.of(), decision.undecided().getFirst(), NONLINEARIZABLE);
        }
        return Findings.of(List.of(), whyVacuous(history).orElse(null));
    }

    private Decision<S, Q> decide(History<Exchange> history) {
        var guard = new ResourceGuard(machine.timeLimit());
        var waiting = new PriorityQueue<KeySearch<S, Q>>(
                Comparator.comparingLong(KeySearch<S, Q>::effortPerCall).thenComparingInt(KeySearch::start));
        KeyHistory.split(machine, history).forEach(key -> waiting.add(new KeySearch<>(key, patience, guard)));
        List<String> undecided = new ArrayList<>();
        long stored = 0;
        while (!waiting.isEmpty()) {
            KeySearch<S, Q> search = waiting.remove();
            stored -= search.stored();
            switch (search.takeTurn(waiting.isEmpty() ? Long.MAX_VALUE : MAX_WAITING_CONFIGURATIONS - stored)) {
                case KeySearch.Passed<S, Q> _ -> {}
                case Counterexample<S, Q> violation -> {
                    return new Decision<>(Optional.of(violation), List.of());
                }
                case KeySearch.GaveUp<S, Q>(String reason) -> undecided.add(reason);
                case KeySearch.Paused<S, Q> _ -> {
                    stored += search.stored();
                    waiting.add(search);
                }
            }
        }
        return new Decision<>(Optional.empty(), undecided);
    }

    private Optional<String> whyVacuous(History<Exchange> history) {
        Predicate<Op<Exchange>> isOk = op -> op.type() == Op.Type.OK;
        Predicate<Op<Exchange>> isRead = op -> machine.isReadOnly(KeyHistory.request(op.action()));
        if (history.ops().stream().noneMatch(isOk)) {
            return Optional.of("no operation succeeded");
        }
        if (history.ops().stream().anyMatch(isRead) && history.ops().stream().noneMatch(isRead.and(isOk))) {
            return Optional.of("no read succeeded");
        }
        return Optional.empty();
    }
}
