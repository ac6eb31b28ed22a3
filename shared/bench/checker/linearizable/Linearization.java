package bench.checker.linearizable;

import bench.checker.linearizable.CallTable.Entry;
import bench.history.Operation;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Looks for an order of an object's calls in which each takes effect between its invocation and its completion. A call
 * of unknown outcome may take effect at any time after its invocation, or never.
 *
 * <p>The search is Lowe's <i>just-in-time linearization</i> (<i>Testing for linearizability</i>, 2017), after Wing and
 * Gong (<i>Testing and verifying concurrent objects</i>, 1993). {@link OrderSearch} makes the moves, {@link Frontier}
 * drops those that lead nowhere new, and {@link Agenda} chooses where to continue.
 */
public final class Linearization<S, A> {
    /** The default limit on a search's effort, which is of the order of ten seconds. */
    public static final long PATIENCE = 1_000_000_000L;

    public sealed interface Outcome<S> {}

    public record Linearizable<S>() implements Outcome<S> {}

    /**
     * The calls that ended before {@code call} have an order, but that call fits nowhere.
     *
     * @param call its position in the list of calls
     * @param states every state that the object can have had by its end
     */
    public record Misfit<S>(int call, List<S> states) implements Outcome<S> {}

    /** There are too many orders to try. */
    public record Undecided<S>() implements Outcome<S> {
        static String describe(String subject, List<? extends Operation<?>> operations) {
            long unknown = operations.stream().filter(Operation::isIndefinite).count();
            return "the checker gave up: " + subject + " has too many possible orders to check, with "
                    + operations.size() + " operations, " + unknown + " of them with an unknown outcome";
        }
    }

    private final Transitions<S, A> model;
    private final CallTable<A> calls;
    private final Budget budget;
    private final BitSet repeatableKinds = new BitSet();
    private OrderSearch<S, A> pass;
    private Optional<Configuration<S>> longest = Optional.empty();

    /**
     * @param calls in any order
     * @param patience the limit on the effort, in comparisons of configurations
     */
    public Linearization(Transitions<S, A> model, List<Call<A>> calls, long patience) {
        this.model = model;
        this.calls = new CallTable<>(model, calls);
        this.budget = new Budget(patience, this.calls);
        repeatableKinds.set(0, this.calls.kinds(), model.hasFewStates());
        pass = new OrderSearch<>(model, this.calls, repeatableKinds, budget);
    }

    /**
     * Decides whether an order exists.
     *
     * <p>With few states, configurations differ mostly in which calls of unknown outcome they have spent. So at first
     * those calls may repeat, and the difference is ignored. That only allows more orders: if there is still none, the
     * history has none. If the best order needs a repeat, the search forbids it and starts again.
     */
    public Outcome<S> search() {
        Outcome<S> outcome = new Undecided<>();
        while (true) {
            boolean isDecided = pass.run();
            if (!isDecided) {
                return outcome;
            }
            List<Entry<A>> pending = calls.interval(pass.furthest()).pending();
            Frontier<S> last = pass.finish();
            if (!pending.isEmpty()) {
                outcome = new Misfit<>(pending.getFirst().index(), last.states());
            }
            Configuration<S> best = best(last, pending);
            if (best.repeats() == 0) {
                longest = Optional.of(best);
                return pending.isEmpty() ? new Linearizable<>() : outcome;
            }
            best.repeatedCalls().forEach(call -> repeatableKinds.clear(call.kind()));
            pass = new OrderSearch<>(model, calls, repeatableKinds, budget);
        }
    }

    private Configuration<S> best(Frontier<S> frontier, List<Entry<A>> pending) {
        return frontier.configurations()
                .min(Comparator.comparingInt(Configuration<S>::repeats)
                        .thenComparingLong(
                                each -> pending.stream().filter(each::owes).count())
                        .thenComparingLong(Configuration::cost))
                .orElseThrow();
    }

    /** An undecided {@link #search} can be called again, and continues if its budget has been raised. */
    Budget budget() {
        return budget;
    }

    /** Returns the order that explains the most completions, as positions in the list of calls. Search first. */
    public List<Integer> longestOrder() {
        return longest.stream()
                .flatMap(configuration -> configuration.order().stream())
                .map(Entry::index)
                .toList();
    }
}
