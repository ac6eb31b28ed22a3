package bench.checker.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.linearizable.ConflictSearch.Conflict;
import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.MachineChecker.Verdict;
import bench.checker.linearizable.MachineTransitions.Observed;
import bench.history.History;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;

/** Compares the checker with brute force, which tries every permutation and uses none of a machine's hints. */
final class MachinePropertyTest {
    static List<Specimen<?, ?>> specimens() {
        return Specimen.small();
    }

    @ParameterizedTest
    @MethodSource("specimens")
    void agreesWithBruteForce(Specimen<?, ?> specimen) {
        compare(specimen, 7, 250);
    }

    @ParameterizedTest
    @MethodSource("specimens")
    @FullRun
    void agreesOnLongerHistories(Specimen<?, ?> specimen) {
        compare(specimen, 10, 2_000);
    }

    private static <S, Q> void compare(Specimen<S, Q> specimen, int length, int histories) {
        StateMachine<S, Q> machine = specimen.machine();
        var random = new Random(length);
        int violations = 0;
        for (int i = 0; i < histories; i++) {
            History<Exchange> history = specimen.history(random, length, 1 + random.nextInt(4), 0.2, 0.5);
            boolean fits = hasOrder(machine, machine.initial(), history.operations(), Operation::isOk);
            assertEquals(
                    fits ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE,
                    new MachineChecker<>(machine).verdict(history),
                    history::toString);
            KeyHistory<S, Q> key = KeyHistory.split(machine, history).getFirst();
            var guard = new ResourceGuard(machine.timeLimit());
            var search = new Linearization<>(key.transitions(key.observed(), guard), key.calls(), Long.MAX_VALUE);
            int explainedUntil = Call.NEVER;
            if (search.search() instanceof Misfit<?> misfit) {
                violations++;
                explainedUntil = key.calls().get(misfit.call()).end();
                if (violations <= 100) { // It is slow, and must only show that a sound machine is not refused.
                    new Replay<>(key, search.longestOrder(), guard).confirmMisfit(misfit.call());
                }
                assertContradiction(key, misfit.call(), guard);
            }
            assertLegal(key, search.longestOrder(), explainedUntil);
        }
        assertTrue(violations > histories / 25 && violations < histories * 9 / 10, violations + " violations");
    }

    private static <S, Q> void assertContradiction(KeyHistory<S, Q> key, int misfit, ResourceGuard guard) {
        Conflict conflict = new Counterexample<>(key, misfit, List.of(), List.of()).conflict(guard);
        List<Operation<Exchange>> shown = Stream.concat(conflict.others().stream(), Stream.of(misfit))
                .map(key.operations()::get)
                .toList();
        if (conflict.assumed() == 0) {
            assertFalse(
                    hasOrder(key.machine(), key.machine().initial(), key.operations(), shown::contains), key::toString);
        }
    }

    /** The order respects the machine and real time, and has every call that ended before {@code time}. */
    private static <S, Q> void assertLegal(KeyHistory<S, Q> key, List<Integer> order, int time) {
        List<S> states = List.of(key.machine().initial());
        List<Call<Observed<Q>>> rest = new ArrayList<>(key.calls());
        for (int index : order) {
            Call<Observed<Q>> call = key.calls().get(index);
            assertTrue(rest.remove(call), key::toString);
            assertTrue(rest.stream().allMatch(later -> later.end() > call.start()), key::toString);
            states = states.stream()
                    .flatMap(
                            state -> next(key.machine(), state, key.operations().get(index)).stream())
                    .toList();
        }
        assertFalse(states.isEmpty(), key::toString);
        assertTrue(rest.stream().allMatch(call -> call.end() >= time), key::toString);
    }

    private static <S, Q> boolean hasOrder(
            StateMachine<S, Q> machine,
            S state,
            List<Operation<Exchange>> operations,
            Predicate<Operation<Exchange>> isRequired) {
        for (Operation<Exchange> first : operations) {
            Predicate<Operation<Exchange>> isEarlier = other -> other.endNanos() < first.startNanos();
            if (operations.stream().anyMatch(isEarlier.and(isRequired))) {
                continue;
            }
            List<Operation<Exchange>> rest = new ArrayList<>(operations);
            rest.removeIf(isEarlier.or(other -> other == first));
            for (S next : Set.copyOf(next(machine, state, first))) {
                if (hasOrder(machine, next, rest, isRequired)) {
                    return true;
                }
            }
        }
        return operations.stream().noneMatch(isRequired);
    }

    private static <S, Q> List<S> next(StateMachine<S, Q> machine, S state, Operation<Exchange> operation) {
        Object reply = operation.isOk() ? operation.action().reply() : Step.UNKNOWN;
        return machine.step(state, KeyHistory.request(operation.action())).statesAfter(reply);
    }
}
