package bench.checker.linearizable;

import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.Linearization.Outcome;
import bench.checker.linearizable.Linearization.Undecided;
import bench.checker.linearizable.MachineTransitions.Observed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the operations that a state machine's misfit contradicts. Deleting the others would mislead, because a read
 * looks wrong once its write is gone. So they become optional: the contradiction holds with any subset of them.
 */
final class ConflictSearch<S, Q> {
    /** Optional operations multiply the states. If there are too many, only the latest become optional. */
    private static final List<Integer> WINDOWS = List.of(1_000, 30, 10);

    private static final long PATIENCE = 2_000_000;
    private static final long MORE_PATIENCE_PER_CALL = 2_000;

    /**
     * @param others positions in the key's history
     * @param assumed how many earlier operations the contradiction takes as given
     */
    record Conflict(List<Integer> others, int assumed) {}

    private final KeyHistory<S, Q> history;
    private final int misfitEnd;
    private boolean gaveUp;

    ConflictSearch(KeyHistory<S, Q> history, int misfit) {
        this.history = history;
        this.misfitEnd = history.calls().get(misfit).end();
    }

    Conflict find() {
        List<Integer> latestFirst = IntStream.range(0, history.calls().size())
                .filter(index -> history.calls().get(index).end() < misfitEnd)
                .boxed()
                .toList()
                .reversed();
        List<Integer> sizes = WINDOWS.stream()
                .map(size -> Math.min(size, latestFirst.size()))
                .distinct()
                .toList();
        for (int size : sizes) {
            List<Integer> window = latestFirst.subList(0, size);
            gaveUp = false;
            Optional<List<Integer>> found = MinimalConflict.find(window, kept -> !gaveUp && contradict(window, kept));
            if (found.isPresent()) {
                return new Conflict(found.get(), latestFirst.size() - size);
            }
        }
        return new Conflict(List.of(), latestFirst.size());
    }

    private boolean contradict(List<Integer> window, Set<Integer> kept) {
        Set<Integer> optional = new HashSet<>(window);
        optional.removeAll(kept);
        List<Call<Observed<Q>>> calls = new ArrayList<>();
        for (int index = 0; index < history.calls().size(); index++) {
            Call<Observed<Q>> call = history.calls().get(index);
            Observed<Q> observed = call.operation();
            if (call.end() <= misfitEnd && !optional.contains(index)) {
                calls.add(call);
            } else if (call.start() < misfitEnd && !history.machine().isReadOnly(observed.request())) {
                calls.add(new Call<>(
                        new Observed<>(observed.request(), observed.reply(), true), call.start(), call.end()));
            }
        }
        Outcome<S> outcome = history.linearization(calls, PATIENCE + MORE_PATIENCE_PER_CALL * calls.size())
                .search();
        gaveUp = outcome instanceof Undecided;
        return outcome instanceof Misfit;
    }
}
