package bench.workload;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;

/**
 * How a client of a workload writes one number, and looks for it later.
 *
 * @param write goes to the same set, sum or log for all numbers, but replaces no other
 * @param reads what it does to look, in this order
 * @param shows whether one of these, as completed, has the number
 */
public record ReadBack<A>(LongFunction<A> write, LongFunction<List<A>> reads, BiPredicate<A, Long> shows) {}
