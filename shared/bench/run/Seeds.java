package bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Runs many seeds, several at once. What comes out does not depend on which ends first. */
public final class Seeds {
    private Seeds() {}

    /**
     * @param atOnce how many run at the same time
     * @param run what to do for a seed, by itself deterministic
     * @param isEnough whether a result makes the seeds after it needless
     * @param whenOneIsDone called after each, from any thread, and for each that is needless
     * @return what the runs gave, in the order of the seeds, up to the first that is enough
     */
    public static <T> List<T> each(
            List<Long> seeds, int atOnce, LongFunction<T> run, Predicate<T> isEnough, Runnable whenOneIsDone) {
        var last = new AtomicInteger(seeds.size() - 1);
        var tasks = IntStream.range(0, seeds.size())
                .mapToObj(i -> (Callable<T>) () -> {
                    var result = i > last.get() ? null : run.apply(seeds.get(i));
                    if (result != null && isEnough.test(result)) last.accumulateAndGet(i, Math::min);
                    whenOneIsDone.run();
                    return result;
                })
                .toList();
        try (var cores = Executors.newFixedThreadPool(atOnce)) {
            var results = new ArrayList<T>();
            for (var future : cores.invokeAll(tasks)) results.add(future.get());
            return results.subList(0, last.get() + 1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted between seeds", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    /**
     * As {@link #each}. But seeds that run at once share the memory and the cores. So the first that found no room
     * runs again alone, and that result counts. The later seeds run half as many at once.
     */
    public static <T> List<T> eachWithRoom(
            List<Long> seeds,
            int atOnce,
            LongFunction<T> run,
            Predicate<T> isEnough,
            Predicate<T> foundNoRoom,
            Runnable whenOneIsDone) {
        if (atOnce == 1 || seeds.size() < 2) return each(seeds, 1, run, isEnough, whenOneIsDone);
        var results = new ArrayList<>(each(seeds, atOnce, run, isEnough.or(foundNoRoom), whenOneIsDone));
        if (!foundNoRoom.test(results.getLast())) return results;
        int last = results.size() - 1;
        results.set(
                last, each(List.of(seeds.get(last)), 1, run, isEnough, () -> {}).getFirst());
        if (isEnough.test(results.getLast())) return results;
        var others = seeds.subList(last + 1, seeds.size());
        results.addAll(
                eachWithRoom(others, atOnce / 2, run, isEnough, foundNoRoom, () -> {})); // they have been counted
        return results;
    }
}
