package bench.checker.linearizable;

import bench.checker.linearizable.CallTable.Entry;
import bench.checker.linearizable.CallTable.Interval;
import bench.checker.linearizable.Configuration.Stage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * One pass of {@link Linearization}. It extends configurations by one call at a time, and moves them past a completion
 * as soon as they no longer owe that call. Whatever else could take effect then can do so in the next interval too.
 */
final class OrderSearch<S, A> {
    private final Transitions<S, A> model;
    private final CallTable<A> calls;
    private final BitSet repeatableKinds;
    private final long[] repeatableMask;
    private final Budget budget;
    private final Agenda agenda;

    /** By interval. An element is null until a configuration stops there, and again once none can. */
    private final List<Frontier<S>> frontiers = new ArrayList<>();

    private final BitSet triedKinds = new BitSet();
    private final BitSet triedOwedKinds = new BitSet();

    /** Operations that have been seen to change a state. */
    private final BitSet changingKinds = new BitSet();

    /** Whether one of those has also left a state unchanged. Until one has, {@link #settleHarmless} skips them. */
    private boolean changersMayBeHarmless;

    private int freed;
    private boolean hasOrder;

    /** @param repeatableKinds the operations whose calls of unknown outcome may take effect more than once */
    OrderSearch(Transitions<S, A> model, CallTable<A> calls, BitSet repeatableKinds, Budget budget) {
        this.model = model;
        this.calls = calls;
        this.repeatableKinds = repeatableKinds;
        this.budget = budget;
        this.changersMayBeHarmless = model.hasFewStates();
        this.agenda = new Agenda(model.hasFewStates());
        List<Entry<A>> repeatable = new ArrayList<>(calls.unknown());
        repeatable.removeIf(call -> !repeatableKinds.get(call.kind()));
        this.repeatableMask = Configuration.mask(repeatable, calls.slots());
    }

    /** Searches until it has a whole order without repeats, or has tried everything. Returns false if it gave up. */
    boolean run() {
        if (frontiers.isEmpty()) {
            var initial = new Configuration<>(model.initial(), calls.slots());
            invoke(initial, 0);
            advance(initial, 0);
        }
        while (!hasOrder && !agenda.isEmpty()) {
            if (budget.isExhausted()) {
                return false;
            }
            freeBefore(agenda.earliest());
            expandCheapest(nextInterval());
        }
        return true;
    }

    /**
     * Where there is no choice, the earliest interval is finished first, which frees its state. Diving with a repeat
     * cannot find a real order, so a dive backs up to where it has a move without one.
     */
    private int nextInterval() {
        int earliest = agenda.earliest();
        if (calls.interval(earliest).hasOneCall() && frontiers.get(earliest).size() == 1) {
            return earliest;
        }
        int interval = agenda.next(budget.effort());
        while (interval > agenda.earliest()
                && frontiers.get(interval).cheapest().repeats() > 0) {
            budget.spend(1);
            interval = agenda.before(interval);
        }
        return interval;
    }

    /** Returns how many completions the longest order explains. */
    int furthest() {
        return frontiers.size() - 1;
    }

    /** Ends the search, and returns the configurations that got furthest. */
    Frontier<S> finish() {
        Frontier<S> last = frontiers.getLast();
        freeBefore(frontiers.size());
        return last;
    }

    private void freeBefore(int interval) {
        for (; freed < interval; freed++) {
            Frontier<S> frontier = frontiers.set(freed, null);
            if (frontier != null) {
                frontier.free();
            }
        }
    }

    /** Tries only one stage of a configuration's moves, because most histories never need the later ones. */
    private void expandCheapest(int interval) {
        Frontier<S> frontier = frontiers.get(interval);
        Configuration<S> from = frontier.takeCheapest();
        Interval<A> now = calls.interval(interval);
        switch (from.stage) {
            case ENDING_CALL -> {
                from.stage = now.hasOneCall() ? Stage.DONE : Stage.PENDING_CALLS;
                place(from, now.pending().getFirst(), interval);
            }
            case PENDING_CALLS -> {
                from.stage = now.unknown().isEmpty() ? Stage.DONE : Stage.UNKNOWN_CALLS;
                List<Entry<A>> moves = pendingMoves(from, now);
                while (!moves.isEmpty()) {
                    place(from, moves.removeLast(), interval);
                }
            }
            case UNKNOWN_CALLS -> {
                from.stage = Stage.DONE;
                for (Entry<A> call : unknownMoves(from, now)) {
                    place(from, call, interval);
                }
            }
            case DONE -> {}
        }
        if (from.stage != Stage.DONE) {
            frontier.enqueue(from);
        } else if (!frontier.hasOpen()) {
            agenda.close(interval);
        }
    }

    /**
     * Of two equal calls, only the one that ends sooner is tried, because they can swap places in any order. The
     * exception is a later call that is owed while the sooner one is not.
     */
    private List<Entry<A>> pendingMoves(Configuration<S> from, Interval<A> now) {
        triedKinds.clear();
        triedOwedKinds.clear();
        budget.spend(now.pending().size());
        List<Entry<A>> moves = new ArrayList<>();
        for (Entry<A> call : now.pending()) {
            BitSet tried = from.owes(call) && !call.overwrites() ? triedOwedKinds : triedKinds;
            if (canPlace(from, call) && !tried.get(call.kind())) {
                tried.set(call.kind());
                triedKinds.set(call.kind());
                if (call != now.pending().getFirst()) {
                    moves.add(call);
                }
            }
        }
        return moves;
    }

    /** Returns one call of each kind that no pending call can stand in for. It is a repeat only if all are spent. */
    private List<Entry<A>> unknownMoves(Configuration<S> from, Interval<A> now) {
        triedKinds.clear();
        budget.spend(now.unknown().size());
        for (Entry<A> call : now.pending()) {
            if (canPlace(from, call)) {
                triedKinds.set(call.kind());
            }
        }
        List<Entry<A>> moves = new ArrayList<>();
        addUntried(moves, now.unknown(), call -> !from.hasSpent(call));
        // Imitating a real order takes at most one repeat for each of its calls of unknown outcome.
        if (from.repeats() < now.unknown().size()) {
            addUntried(moves, now.unknown(), call -> repeatableKinds.get(call.kind()));
        }
        return moves;
    }

    private void addUntried(List<Entry<A>> moves, List<Entry<A>> candidates, Predicate<Entry<A>> isAllowed) {
        for (Entry<A> call : candidates) {
            if (!triedKinds.get(call.kind()) && isAllowed.test(call)) {
                triedKinds.set(call.kind());
                moves.add(call);
            }
        }
    }

    private boolean canPlace(Configuration<S> configuration, Entry<A> call) {
        return !call.reads() && !configuration.hasSpent(call);
    }

    /** Lets a call take effect. */
    private void place(Configuration<S> from, Entry<A> call, int interval) {
        List<Entry<A>> pending = calls.interval(interval).pending();
        Entry<A> ending = pending.getFirst();
        List<S> states = step(from.state, call);
        for (int i = 0; i < states.size(); i++) {
            S state = states.get(i);
            if (!call.overwrites() && state.equals(from.state)) {
                changersMayBeHarmless |= changingKinds.get(call.kind());
                if (!from.owes(call)) {
                    continue; // The call is settled already, and spending it would gain nothing.
                }
            }
            var next = new Configuration<>(state, from);
            if (call.overwrites()) {
                settleOverwritten(next, pending);
            }
            next.spend(call);
            settleHarmless(next, pending);
            if (call == ending || from.owes(ending)) {
                advance(next, interval);
            } else {
                store(next, interval); // An ancestor has advanced, and can make the same moves in the next interval.
            }
        }
    }

    /** Just before one call that overwrites the state, all the others can take effect unseen. */
    private void settleOverwritten(Configuration<S> configuration, List<Entry<A>> pending) {
        for (Entry<A> call : pending) {
            if (call.overwrites() && configuration.owes(call)) {
                configuration.settle(call);
            }
        }
    }

    /** A call that fits the state and does not change it, such as a read, can take effect now at no cost. */
    private void settleHarmless(Configuration<S> configuration, List<Entry<A>> candidates) {
        for (int i = 0; i < candidates.size(); i++) {
            Entry<A> call = candidates.get(i);
            if (!configuration.owes(call) || isLikelyToChange(call)) {
                continue;
            }
            List<S> states = step(configuration.state, call);
            if (!states.isEmpty() && states.contains(configuration.state)) {
                configuration.settle(call);
            } else if (!changersMayBeHarmless && !states.isEmpty() && !call.reads()) {
                changingKinds.set(call.kind());
            }
        }
    }

    private boolean isLikelyToChange(Entry<A> call) {
        return !changersMayBeHarmless && !call.reads() && changingKinds.get(call.kind());
    }

    private List<S> step(S state, Entry<A> call) {
        budget.spend(Budget.STEP);
        return model.next(state, call.operation());
    }

    /** Moves a new configuration on until it owes the ending call. A copy stays wherever that call is still unspent. */
    private void advance(Configuration<S> configuration, int from) {
        for (int interval = from; interval < calls.completions(); interval++) {
            Entry<A> ending = calls.interval(interval).pending().getFirst();
            if (configuration.owes(ending)) {
                configuration.stage = ending.reads() ? Stage.PENDING_CALLS : Stage.ENDING_CALL;
                store(configuration, interval);
                return;
            }
            if (canPlace(configuration, ending)) {
                boolean isNew = store(new Configuration<>(configuration.state, configuration), interval);
                if (!isNew) {
                    return;
                }
            }
            configuration.release(ending);
            invoke(configuration, interval + 1);
        }
        frontier(calls.completions()).add(configuration);
        hasOrder |= configuration.repeats() == 0;
    }

    private void invoke(Configuration<S> configuration, int interval) {
        Interval<A> now = calls.interval(interval);
        for (Entry<A> call : now.invoked()) {
            configuration.owe(call);
        }
        if (!now.hasOneCall() || now.pending().getFirst().reads()) {
            settleHarmless(configuration, now.invoked());
        }
    }

    private boolean store(Configuration<S> configuration, int interval) {
        Frontier<S> frontier = frontier(interval);
        boolean isNew = frontier.add(configuration);
        if (isNew) {
            frontier.enqueue(configuration);
            agenda.open(interval);
        }
        return isNew;
    }

    private Frontier<S> frontier(int interval) {
        while (frontiers.size() <= interval) {
            frontiers.add(null);
        }
        if (frontiers.get(interval) == null) {
            frontiers.set(interval, new Frontier<>(repeatableMask, budget));
        }
        return frontiers.get(interval);
    }
}
