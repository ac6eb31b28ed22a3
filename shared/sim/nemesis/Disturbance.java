package sim.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.engine.Engine;
import sim.fault.Chance;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * A stretch of random faults that leads straight into an outage. The nodes that stay have lost messages and fallen behind,
 * and must now make a majority on their own. If the whole cluster were healed instead, the other nodes would hide one that
 * is stuck. TigerBeetle's simulator tests liveness in this way.
 */
final class Disturbance {
    private static final Set<Fault> KINDS = Set.of(Fault.ONE_WAY, Fault.PARTITION, Fault.PAUSE, Fault.CRASH);
    private static final int MAX_FAULTS_PER_NODE = 2;

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;

    private Disturbance(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("disturbance", engine.loop()::nanoTime);
    }

    /** An outage has no use for one-way cuts, so a run asks for disturbances by allowing those. */
    static Optional<Disturbance> of(RecurringFault.Context context) {
        return context.faults().kinds().contains(Fault.ONE_WAY)
                ? Optional.of(new Disturbance(context))
                : Optional.empty();
    }

    /**
     * Hits a node with one fault after another, from now until {@code length} has passed.
     *
     * @param keepsLeader whether to leave out the faults that would make the node start an election
     */
    void hit(String node, Duration length, boolean keepsLeader) {
        int faults = 1 + random.nextInt(MAX_FAULTS_PER_NODE);
        long startNanos = 0;
        for (int i = 1; i <= faults; i++) {
            long endNanos = i == faults ? length.toNanos() : random.nextLong(startNanos, length.toNanos());
            long lengthNanos = endNanos - startNanos;
            engine.loop().after(startNanos, () -> strike(node, lengthNanos, keepsLeader));
            startNanos = endNanos;
        }
    }

    /** At least half of the faults drop only what the node sends, so that it has done work that no peer knows of. */
    private void strike(String node, long lengthNanos, boolean keepsLeader) {
        List<String> nodes = engine.currentNodeIds();
        List<Fault> kinds = context.faults().kinds().stream()
                .filter(KINDS::contains)
                .filter(kind -> !keepsLeader || kind == Fault.ONE_WAY || kind == Fault.CRASH)
                .toList();
        Fault kind = random.nextBoolean() ? Fault.ONE_WAY : Chance.oneOf(kinds, random);
        Effect effect =
                kind == Fault.ONE_WAY ? Cut.oneWay(node, nodes, false) : Targets.effect(kind, node, nodes, random);
        context.strike(kind, effect, lengthNanos);
    }
}
