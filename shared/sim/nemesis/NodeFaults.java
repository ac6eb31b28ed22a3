package sim.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.engine.Engine;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.Partitions;

/**
 * Applies faults to chosen nodes, one at a time: each fault ends the previous one. If the run has clock faults, the
 * node's clock jumps for the same time, because a node relies on its clock most when it hears from no other.
 */
final class NodeFaults {
    private static final Set<Fault> OF_ONE_NODE =
            Set.of(Fault.PARTITION, Fault.ONE_WAY, Fault.PAUSE, Fault.CRASH, Fault.POWER_LOSS);

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;
    private final List<Fault> kinds;
    private final RandomGenerator randomClocks;
    private final List<Act> latest = new ArrayList<>();

    NodeFaults(RecurringFault.Context context, RandomGenerator random) {
        this.context = context;
        this.engine = context.engine();
        this.random = random;
        this.randomClocks = engine.randomness().stream("aimed clocks", engine.loop()::nanoTime);
        this.kinds =
                context.faults().kinds().stream().filter(OF_ONE_NODE::contains).toList();
    }

    /** Returns the run's kinds of fault that can be aimed at a node. */
    List<Fault> kinds() {
        return kinds;
    }

    void strike(Fault kind, String node, long delayNanos, long lengthNanos) {
        Effect effect = effect(kind, node);
        engine.loop().after(delayNanos, () -> replaceLatest(kind, effect, node, lengthNanos));
    }

    /** Separates a bare majority from the other nodes, at once. */
    void split(long lengthNanos) {
        begin(Fault.PARTITION, new Cut(Partitions.MAJORITY.draw(engine.nodeIds(), random)), lengthNanos);
    }

    private void replaceLatest(Fault kind, Effect effect, String node, long lengthNanos) {
        if (context.isOver()) {
            return;
        }
        latest.forEach(context.nemesis()::end);
        latest.clear();
        begin(kind, effect, lengthNanos);
        if (context.faults().kinds().contains(Fault.CLOCK) && !effect.crashes(node)) {
            begin(Fault.CLOCK, Effect.Clock.draw(List.of(node), randomClocks), lengthNanos);
        }
    }

    private void begin(Fault kind, Effect effect, long lengthNanos) {
        var act = new Act(kind, engine.loop().nanoTime(), effect);
        latest.add(act);
        if (!context.faults().omitted().contains(act)) {
            context.nemesis().begin(act);
            engine.loop().after(lengthNanos, () -> context.nemesis().end(act));
        }
    }

    private Effect effect(Fault kind, String node) {
        return switch (kind) {
            case PARTITION -> Cut.off(node, engine.nodeIds());
            case ONE_WAY -> Cut.oneWay(node, engine.nodeIds(), random.nextBoolean());
            case PAUSE -> new Effect.Pause(node);
            case CRASH -> new Effect.Crash(node);
            case POWER_LOSS -> new Effect.PowerLoss();
            default -> throw new IllegalStateException(kind + " cannot be aimed at a node");
        };
    }
}
