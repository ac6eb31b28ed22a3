package bench.checker.linearizable;

import bench.checker.Checker;
import bench.checker.Findings;
import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.Linearization.Outcome;
import bench.checker.linearizable.Linearization.Undecided;
import bench.history.History;
import bench.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges a history against a {@link StateMachine}, with one {@link Linearization} for each key. Every key gets a little
 * effort before any gets more, and the first violation ends the check. So a hard key cannot hide a violation in
 * another, and only one search is in memory at a time.
 */
public final class MachineChecker<S, Q> implements Checker<Exchange> {
    public static final String NONLINEARIZABLE = "nonlinearizable";

    private static final int FIRST_EFFORT_PER_CALL = 2_000;
    private static final int GROWTH_PER_ROUND = 4;

    public enum Verdict {
        LINEARIZABLE,
        NOT_LINEARIZABLE,
        UNDECIDED
    }

    private record Decision<S, Q>(Optional<Counterexample<S, Q>> violation, List<KeyHistory<S, Q>> undecided) {}

    private final StateMachine<S, Q> machine;
    private final long patience;

    public MachineChecker(StateMachine<S, Q> machine) {
        this(machine, Linearization.PATIENCE);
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

    /** Returns only the verdict, which saves the search for a small counterexample. */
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
            KeyHistory<S, Q> first = decision.undecided().getFirst();
            String subject = first.hasKey() ? "key " + first.key() : "the history";
            return Findings.undecided(List.of(), Undecided.describe(subject, first.operations()), NONLINEARIZABLE);
        }
        return Findings.of(List.of(), whyVacuous(history).orElse(null));
    }

    private Decision<S, Q> decide(History<Exchange> history) {
        List<KeyHistory<S, Q>> open = KeyHistory.split(machine, history);
        List<KeyHistory<S, Q>> undecided = new ArrayList<>();
        for (long perCall = FIRST_EFFORT_PER_CALL; !open.isEmpty(); perCall *= GROWTH_PER_ROUND) {
            List<KeyHistory<S, Q>> harder = new ArrayList<>();
            for (KeyHistory<S, Q> key : open) {
                long effort = Math.min(patience, perCall * key.calls().size());
                Linearization<S, ?> search = key.linearization(key.calls(), effort);
                Outcome<S> outcome = search.search();
                if (outcome instanceof Misfit<S> misfit) {
                    var violation = new Counterexample<>(key, misfit.call(), search.longestOrder());
                    return new Decision<>(Optional.of(violation), List.of());
                }
                if (outcome instanceof Undecided) {
                    (effort < patience && search.ranOutOfPatience() ? harder : undecided).add(key);
                }
            }
            open = harder;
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
