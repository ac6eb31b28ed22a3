package bench.checker.linearizable;

import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.Register.Content;
import bench.checker.linearizable.Register.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The few calls of a register's history that contradict each other.
 *
 * <p>Deleting calls until the rest fits no order would mislead, because a read looks wrong once its write is gone. So
 * the other writes stay, as {@link LooseRegister} describes.
 *
 * @param misfit the call at whose end the history first has no order
 * @param others the calls that it contradicts, by start; none of them can be left out
 * @param sources the latest writes of the values that the misfit and the reads among the others found
 */
record Contradiction(Call<Step> misfit, List<Call<Step>> others, List<Call<Step>> sources) {
    /** Each search gives up after this much effort, which is a hundredth of what a verdict may take. */
    static final long PATIENCE = Linearization.PATIENCE / 100;

    /**
     * @param calls those that began before the misfit ended; any that had not ended by then has an unknown outcome
     * @return nothing if no small contradiction was found
     */
    static Optional<Contradiction> find(List<Call<Step>> calls, Call<Step> misfit) {
        List<Call<Step>> latestFirst = calls.stream()
                .filter(call -> !call.equals(misfit))
                .sorted(Comparator.comparing(Call<Step>::isUnknown).thenComparing(call -> -call.start()))
                .toList();
        return minimise(calls, misfit, latestFirst).map(found -> {
            // A write that is shown anyway may do the job of the read that saw it.
            List<Call<Step>> sourcesFirst = Stream.concat(found.sources().stream(), found.others().stream())
                    .toList();
            return minimise(calls, misfit, sourcesFirst).orElse(found);
        });
    }

    private static Optional<Contradiction> minimise(
            List<Call<Step>> calls, Call<Step> misfit, List<Call<Step>> candidates) {
        return MinimalConflict.find(candidates, counted -> contradict(calls, misfit, counted))
                .map(found -> withSources(calls, misfit, found));
    }

    private static Contradiction withSources(List<Call<Step>> calls, Call<Step> misfit, List<Call<Step>> found) {
        List<Call<Step>> needed =
                Stream.concat(Stream.of(misfit), found.stream()).toList();
        List<Call<Step>> others =
                found.stream().sorted(Comparator.comparingInt(Call::start)).toList();
        List<Call<Step>> sources = needed.stream()
                .filter(call -> call.equals(misfit) || call.operation() instanceof Register.Has)
                .flatMap(call -> latestSource(calls, call).stream())
                .filter(source -> !needed.contains(source))
                .distinct()
                .toList();
        return new Contradiction(misfit, others, sources);
    }

    private static boolean contradict(List<Call<Step>> calls, Call<Step> misfit, Set<Call<Step>> counted) {
        List<Call<LooseRegister.Action>> relaxed = calls.stream()
                .flatMap(call -> call.equals(misfit) || counted.contains(call)
                        ? Stream.of(LooseRegister.exact(call))
                        : LooseRegister.loose(call).stream())
                .toList();
        return new Linearization<>(new LooseRegister(), relaxed, PATIENCE).search() instanceof Misfit;
    }

    /** Returns the last of {@code writes} that began before {@code reader} ended, and wrote what it found. */
    static Optional<Call<Step>> latestSource(List<Call<Step>> writes, Call<Step> reader) {
        return writes.stream()
                .filter(write -> !write.equals(reader) && write.start() < reader.end())
                .filter(write -> LooseRegister.written(write.operation())
                        .filter(content -> isFoundBy(content, reader))
                        .isPresent())
                .max(Comparator.comparingInt(Call::start));
    }

    private static boolean isFoundBy(Content content, Call<Step> reader) {
        return new Register().step(content, reader.operation()).isPresent();
    }
}
