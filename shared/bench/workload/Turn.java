package bench.workload;

import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What a {@link MachineWorkload} may use to choose a client's next request.
 *
 * @param random the only randomness with which a run can be replayed
 * @param unique 701 for a run's first request, then 702 and so on; an explanation can follow such numbers
 * @param client the client thread, from 0
 * @param lastReply the reply to this thread's previous request, if that succeeded
 */
public record Turn(RandomGenerator random, long unique, int client, Optional<Object> lastReply, Options options) {}
