package bench.load;

/**
 * How stale one reply was.
 *
 * @param nanos when it arrived, since the start of the load
 * @param isDisturbed whether a fault may have made it staler
 */
public record LagSample(long nanos, double lagMillis, boolean isDisturbed) {}
