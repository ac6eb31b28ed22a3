package bench.checker.linearizable;

import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.Linearization.Outcome;
import bench.checker.linearizable.Linearization.Undecided;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds the few operations that a misfit contradicts. Deleting the others would mislead, because a read looks wrong
 * once its write is gone. So they become optional: the contradiction holds with any subset of them.
 */
final class ConflictSearch<S, A> {
    /** Optional operations multiply the states. If there are too many, only the latest become optional. */
    private static final List<Integer> WINDOWS = List.of(1_000, 30, 10);

    /** More operations than this would not be easier to read than the history. */
    private static final int MAX_SIZE = 6;

    private static final long PATIENCE = 2_000_000;
    private static final long MORE_PATIENCE_PER_CALL = 2_000;

    /**
     * @param others positions in the list of calls; none of them can be left out
     * @param assumed how many earlier operations the contradiction takes as given
     */
    record Conflict(List<Integer> others, int assumed) {}

    private record Attempt<A>(A operation, boolean isOptional) {}

    /** An object on which an optional operation may also have no effect. */
    private record Lenient<S, A>(Transitions<S, A> model) implements Transitions<S, Attempt<A>> {
        @Override
        public S initial() {
            return model.initial();
        }

        @Override
        public List<S> next(S state, Attempt<A> attempt) {
            List<S> states = new ArrayList<>(model.next(state, attempt.operation()));
            if (attempt.isOptional()) {
                states.add(state);
            }
            return states;
        }

        @Override
        public boolean isReadOnly(Attempt<A> attempt) {
            return model.isReadOnly(attempt.operation());
        }

        @Override
        public boolean isOverwriting(Attempt<A> attempt) {
            return !attempt.isOptional() && model.isOverwriting(attempt.operation());
        }

        @Override
        public boolean hasFewStates() {
            return model.hasFewStates();
        }
    }

    private final List<Call<A>> calls;
    private final int misfitEnd;
    private final Function<List<A>, Transitions<S, A>> models;
    private boolean gaveUp;

    /** @param models returns the model for a search over these operations */
    ConflictSearch(List<Call<A>> calls, int misfit, Function<List<A>, Transitions<S, A>> models) {
        this.calls = calls;
        this.misfitEnd = calls.get(misfit).end();
        this.models = models;
    }

    /** @param preferred positions of operations to show if they can do the job; otherwise the latest are shown */
    Conflict find(List<Integer> preferred) {
        List<Integer> latestFirst = IntStream.range(0, calls.size())
                .filter(index -> calls.get(index).end() < misfitEnd)
                .boxed()
                .toList()
                .reversed();
        List<Integer> sizes = WINDOWS.stream()
                .map(size -> Math.min(size, latestFirst.size()))
                .distinct()
                .toList();
        for (int size : sizes) {
            List<Integer> window = new ArrayList<>(latestFirst.subList(0, size));
            window.sort(Comparator.comparingInt(index -> preferred.contains(index) ? preferred.indexOf(index) : size));
            gaveUp = false;
            Optional<List<Integer>> found = minimise(window);
            if (found.isPresent()) {
                return new Conflict(found.get(), latestFirst.size() - size);
            }
        }
        return new Conflict(List.of(), latestFirst.size());
    }

    /** The last call of the shortest list of candidates that contradicts is needed. Those after it are not. */
    private Optional<List<Integer>> minimise(List<Integer> window) {
        List<Integer> needed = new ArrayList<>();
        List<Integer> candidates = window;
        while (!contradict(window, needed, List.of())) {
            if (gaveUp || candidates.isEmpty() || needed.size() == MAX_SIZE) {
                return Optional.empty();
            }
            int last = shortestPrefix(window, needed, candidates) - 1;
            needed.add(candidates.get(last));
            candidates = candidates.subList(0, last);
        }
        return Optional.of(needed);
    }

    /** Returns how many candidates it takes. The search doubles before it halves, because long lists are slow. */
    private int shortestPrefix(List<Integer> window, List<Integer> needed, List<Integer> candidates) {
        int tooFew = 0;
        int enough = candidates.size();
        while (tooFew + 1 < enough) {
            int count = Math.min(2 * tooFew + 1, (tooFew + enough) / 2);
            if (contradict(window, needed, candidates.subList(0, count))) {
                enough = count;
            } else {
                tooFew = count;
            }
        }
        return enough;
    }

    private boolean contradict(List<Integer> window, List<Integer> needed, List<Integer> tried) {
        if (gaveUp) {
            return false;
        }
        Set<Integer> optional = new HashSet<>(window);
        needed.forEach(optional::remove);
        tried.forEach(optional::remove);
        Transitions<S, A> plain = models.apply(List.of());
        List<Call<Attempt<A>>> attempts = new ArrayList<>();
        for (int index = 0; index < calls.size(); index++) {
            Call<A> call = calls.get(index);
            boolean isRequired = call.end() <= misfitEnd && !optional.contains(index);
            if (isRequired || (call.start() < misfitEnd && !plain.isReadOnly(call.operation()))) {
                attempts.add(new Call<>(new Attempt<>(call.operation(), !isRequired), call.start(), call.end()));
            }
        }
        Transitions<S, A> model = models.apply(
                attempts.stream().map(call -> call.operation().operation()).toList());
        long patience = PATIENCE + MORE_PATIENCE_PER_CALL * attempts.size();
        try {
            Outcome<S> outcome = new Linearization<>(new Lenient<>(model), attempts, patience).search();
            gaveUp = outcome instanceof Undecided;
            return outcome instanceof Misfit;
        } catch (ResourceGuard.Exhausted _) {
            gaveUp = true;
            return false;
        }
    }
}
