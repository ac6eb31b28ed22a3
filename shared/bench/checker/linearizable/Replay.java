package bench.checker.linearizable;

import bench.checker.linearizable.Linearization.Linearizable;
import bench.checker.linearizable.MachineTransitions.Observed;
import bench.checker.linearizable.MachineTransitions.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Confirms a search's result on fresh states. The search trusts the user's {@code equals} and hints, and reuses states.
 * A replay starts from a new initial state and trusts none of that, so if the two disagree, the machine is at fault.
 * Operations are positions in the key's history.
 */
final class Replay<S, Q> implements Transitions<List<Integer>, Integer> {
    private static final int MAX_STATES = 100;

    /** How many operations at the end of the longest order are tried in other orders. */
    private static final int REORDERED = 10;

    private static final long MIN_PATIENCE = 2_000;
    private static final long PATIENCE_TIMES_LENGTH = 200_000;

    private final KeyHistory<S, Q> history;
    private final List<Integer> order;
    private final MachineTransitions<S, Q> machine;
    private boolean hadTooManyStates;

    /** @param order the longest order that the search found */
    Replay(KeyHistory<S, Q> history, List<Integer> order, ResourceGuard guard) {
        this.history = history;
        this.order = order;
        this.machine = new MachineTransitions<>(history.machine(), UnaryOperator.identity(), guard);
    }

    /** Returns the states after the order, or none if there are too many. Refuses the machine if the order is illegal. */
    List<S> confirmOrder() {
        List<S> states = statesAfter(order);
        if (states.isEmpty() && !hadTooManyStates) {
            throw refusal("an order that it had accepted is illegal");
        }
        if (states.stream().anyMatch(Values::hashesAnArray)) {
            throw new IllegalArgumentException(history.machine().getClass().getName() + ".step() uses an array in a key"
                    + " of a Map or Set, which compares arrays by identity; use a String or a List there");
        }
        return states;
    }

    /** Refuses the machine if a short search gets past the misfit. Each of its steps replays the whole order. */
    void confirmMisfit(int misfit) {
        int end = history.calls().get(misfit).end();
        Set<Integer> fixed = Set.copyOf(initial());
        List<Call<Integer>> calls = new ArrayList<>();
        for (int index = 0; index < history.calls().size(); index++) {
            Call<Observed<Q>> call = history.calls().get(index);
            if (call.start() < end && !fixed.contains(index)) {
                calls.add(new Call<>(index, call.start(), call.end() <= end ? call.end() : Call.NEVER));
            }
        }
        long patience = MIN_PATIENCE + PATIENCE_TIMES_LENGTH / (order.size() + 1);
        try {
            if (new Linearization<>(this, calls, patience).search() instanceof Linearizable) {
                Object request = history.calls().get(misfit).operation().request();
                throw refusal("the reply to " + Values.show(request) + ", which it had rejected, is legal");
            }
        } catch (ResourceGuard.Exhausted _) {
            // The search ran out of time or memory, so the violation stands.
        }
    }

    private IllegalArgumentException refusal(String finding) {
        S state = history.machine().initial();
        return new IllegalArgumentException(history.machine().getClass().getName() + " contradicts itself: on fresh"
                + " states, " + finding + ". Check that step() modifies neither its arguments nor a field, that equals"
                + " of " + state.getClass().getName() + " and of the requests tells apart all that behave differently,"
                + " and that isReadOnly and mergeStates are right if you override them");
    }

    private List<S> statesAfter(List<Integer> operations) {
        List<S> states = List.of(machine.initial().value());
        for (int index : operations) {
            Observed<Q> operation = history.calls().get(index).operation();
            states = states.size() == 1
                    ? machine.step(new State<>(states.getFirst()), operation)
                    : statesAfter(states, operation);
            if (states.size() > MAX_STATES) {
                hadTooManyStates = true;
                return List.of();
            }
        }
        return states;
    }

    private List<S> statesAfter(List<S> states, Observed<Q> operation) {
        return states.stream()
                .map(State::new)
                .distinct()
                .flatMap(state -> machine.step(state, operation).stream())
                .toList();
    }

    /** In the short search, a state is the order that leads to it. */
    @Override
    public List<Integer> initial() {
        return order.subList(0, Math.max(0, order.size() - REORDERED));
    }

    @Override
    public List<List<Integer>> next(List<Integer> earlier, Integer operation) {
        List<Integer> longer =
                Stream.concat(earlier.stream(), Stream.of(operation)).toList();
        return statesAfter(longer).isEmpty() ? List.of() : List.of(longer);
    }

    @Override
    public boolean isReadOnly(Integer operation) {
        return false;
    }
}
