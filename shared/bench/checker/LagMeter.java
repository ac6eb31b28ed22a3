package bench.checker;

import bench.history.Op;
import java.util.OptionalLong;

/**
 * Measures how stale the replies of a run are. The lag of a read is how long before its start the oldest write that it
 * misses was acknowledged. So a read that misses no acknowledged write has a lag of zero.
 */
public interface LagMeter<A> {
    /**
     * Takes each successful operation, in the order in which they ended.
     *
     * @return when the oldest write that this reply misses was acknowledged, or {@link Long#MAX_VALUE} if it misses none.
     *     Nothing if the operation reads nothing.
     */
    OptionalLong oldestMissedNanos(Op<A> completion);
}
