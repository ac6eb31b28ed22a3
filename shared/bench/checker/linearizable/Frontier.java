package bench.checker.linearizable;

import bench.checker.linearizable.Configuration.Stage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** The configurations that a search has reached between two completions. None of them dominates another. */
final class Frontier<S> {
    /** The cheapest comes first, and among equals the newest. */
    private record Queued<S>(Configuration<S> configuration, long cost, int number) implements Comparable<Queued<S>> {
        @Override
        public int compareTo(Queued<S> other) {
            return cost != other.cost ? Long.compare(cost, other.cost) : Integer.compare(other.number, number);
        }
    }

    /** Most frontiers have one state. That one is not hashed, because a state may be large. */
    private final List<Configuration<S>> withFirstState = new ArrayList<>(1);

    private final Map<S, List<Configuration<S>>> withOtherStates = new LinkedHashMap<>(4);
    private final PriorityQueue<Queued<S>> open = new PriorityQueue<>(2);
    private final long[] ignored;
    private final Budget budget;
    private int stored;
    private int queued;

    /** @param ignored a {@link Configuration#mask} */
    Frontier(long[] ignored, Budget budget) {
        this.ignored = ignored;
        this.budget = budget;
    }

    /** Adds a configuration unless another dominates it, and returns whether it did. */
    boolean add(Configuration<S> added) {
        List<Configuration<S>> rivals =
                withFirstState.isEmpty() || withFirstState.getFirst().state.equals(added.state)
                        ? withFirstState
                        : withOtherStates.computeIfAbsent(added.state, _ -> new ArrayList<>(1));
        budget.spend(rivals.size() + 1);
        for (int i = rivals.size() - 1; i >= 0; i--) {
            Configuration<S> rival = rivals.get(i);
            if (rival.dominates(added, ignored)) {
                return false;
            }
            if (added.dominates(rival, ignored)) {
                rival.stage = Stage.DONE;
                rivals.remove(i);
            }
        }
        rivals.add(added);
        budget.storeConfiguration();
        stored++;
        return true;
    }

    void enqueue(Configuration<S> configuration) {
        queued++;
        open.add(new Queued<>(configuration, configuration.cost(), queued));
    }

    /** Returns how many configurations were ever added. */
    int size() {
        return stored;
    }

    boolean hasOpen() {
        return !open.isEmpty();
    }

    Configuration<S> cheapest() {
        return open.element().configuration();
    }

    Configuration<S> takeCheapest() {
        return open.remove().configuration();
    }

    Stream<Configuration<S>> configurations() {
        return Stream.concat(
                withFirstState.stream(), withOtherStates.values().stream().flatMap(List::stream));
    }

    List<S> states() {
        return Stream.concat(Stream.of(withFirstState.getFirst().state), withOtherStates.keySet().stream())
                .toList();
    }

    /** Gives this frontier's memory back to the budget. */
    void free() {
        budget.freeConfigurations(stored);
    }
}
