package bench.load;

import java.util.List;
import java.util.OptionalDouble;
import sim.load.LoadResult;
import sim.load.TimedRequest;
import sim.load.TimedRequest.Disturbance;
import sim.load.TimedRequest.Status;

/**
 * Which requests a task allows to fail. One may always fail if its own node is down or paused. No excuse covers most of
 * the requests of a type.
 *
 * @param availability the share of the other requests that must succeed, even during faults. If there is none, a request
 *     may fail during a fault, and a transaction may be aborted for a conflict.
 */
public record Demand(OptionalDouble availability) {
    /** Fewer requests of a type may all meet one fault. */
    private static final int FEW_REQUESTS = 20;

    /** Returns the failed requests that break this demand, or none if it holds. */
    List<TimedRequest> violations(LoadResult load) {
        if (load.failures() == 0) {
            return List.of();
        }
        for (String type : load.types()) {
            LoadResult ofType = load.ofType(type);
            if (ofType.failures() > Math.max(FEW_REQUESTS, ofType.successes())) {
                return failed(ofType);
            }
        }
        List<TimedRequest> unexcused =
                failed(load).stream().filter(request -> !isExcused(request)).toList();
        return unexcused.size() > (1 - availability.orElse(1)) * load.requests() ? unexcused : List.of();
    }

    private static List<TimedRequest> failed(LoadResult load) {
        return load.timedRequests().stream().filter(TimedRequest::hasFailed).toList();
    }

    private boolean isExcused(TimedRequest failed) {
        if (availability.isPresent()) {
            return failed.disturbance() == Disturbance.OWN_NODE_OUT;
        }
        return failed.disturbance() != Disturbance.NONE || failed.status() == Status.CONFLICT;
    }
}
