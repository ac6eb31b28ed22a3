package sim.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import sim.engine.Engine;
import sim.fault.Chance;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.NodeSelector;

/**
 * Takes out one largest minority of the nodes after another. The nodes stand in a ring in random order, and each turn
 * takes the next ones, so a node that has just returned is needed for the next majority. Of five nodes, the second
 * five turns take every other node of the ring, so ten turns cover all pairs.
 *
 * <p>In a run with {@linkplain Disturbance disturbances}, one precedes each turn. Most of those turns keep the leader,
 * because an election resets what the leader believes about its followers, and so repairs many bugs.
 */
public final class Minorities {
    /** The faults that can take nodes out. */
    public static final Set<Fault> KINDS = Set.of(Fault.PARTITION, Fault.PAUSE, Fault.CRASH);

    /** Lets the whole cluster get going before the first turn, and before each disturbance. */
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    private static final Duration DISTURBANCE = Duration.ofSeconds(15);
    private static final double CHANCE_OF_KEEPING_LEADER = 0.75;

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;
    private final List<Fault> kinds;
    private final List<String> ring;

    Minorities(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("minorities");
        this.kinds = context.faults().kinds().stream().filter(KINDS::contains).toList();
        this.ring = new ArrayList<>(engine.nodeIds());
        Collections.shuffle(ring, random);
    }

    /** Returns the time at which the last of so many turns ends. */
    public static Duration endOfTurns(int turns, Duration outage) {
        return WARM_UP.plus(outage.multipliedBy(turns));
    }

    /** As {@link #endOfTurns}, for a run with disturbances. */
    public static Duration endOfDisturbedTurns(int turns, Duration outage) {
        return WARM_UP.plus(DISTURBANCE).plus(outage).multipliedBy(turns);
    }

    void start() {
        if (!kinds.isEmpty()) {
            engine.loop().after(WARM_UP.toNanos(), this::firstTurn);
        }
    }

    private void firstTurn() {
        Disturbance.of(context).ifPresentOrElse(disturbance -> disturbedTurn(disturbance, List.of()), () -> turn(0));
    }

    private void turn(int number) {
        if (context.isOver()) {
            return;
        }
        takeOut(minority(number));
        long justAfterOutage = context.faults().interval().toNanos() + 1;
        engine.loop().after(justAfterOutage, () -> turn(number + 1));
    }

    /** @param returned the last turn's minority, which stays this time, so that no node falls too far behind */
    private void disturbedTurn(Disturbance disturbance, List<String> returned) {
        if (context.isOver()) {
            return;
        }
        boolean keepsLeader = random.nextDouble() < CHANCE_OF_KEEPING_LEADER;
        List<String> spared =
                keepsLeader ? engine.labels().select(NodeSelector.all().leader()) : List.of();
        var others = new ArrayList<>(ring);
        others.removeAll(spared);
        Collections.shuffle(others, random);
        List<String> minority = others.stream()
                .filter(node -> !returned.contains(node))
                .limit((ring.size() - 1) / 2)
                .toList();
        others.removeAll(minority);
        others.forEach(node -> disturbance.hit(node, DISTURBANCE, keepsLeader));
        engine.loop().after(DISTURBANCE.toNanos(), () -> takeOut(minority));
        Duration length = endOfDisturbedTurns(1, context.faults().interval());
        engine.loop().after(length.toNanos(), () -> disturbedTurn(disturbance, minority));
    }

    private void takeOut(List<String> minority) {
        Fault kind = Chance.oneOf(kinds, random);
        for (Effect effect : effects(kind, minority, engine.nodeIds())) {
            context.strike(kind, effect, context.faults().interval().toNanos());
        }
    }

    private List<String> minority(int turn) {
        int size = (ring.size() - 1) / 2;
        int lap = turn / ring.size();
        int stride = 1 + lap % Math.max(1, size);
        return IntStream.range(turn * size, (turn + 1) * size)
                .mapToObj(position -> ring.get(position * stride % ring.size()))
                .distinct()
                .toList();
    }

    static List<? extends Effect> effects(Fault kind, List<String> minority, List<String> nodes) {
        List<String> majority =
                nodes.stream().filter(node -> !minority.contains(node)).toList();
        return switch (kind) {
            case PAUSE -> minority.stream().map(Effect.Pause::new).toList();
            case CRASH -> minority.stream().map(Effect.Crash::new).toList();
            default -> List.of(Cut.between(minority, majority));
        };
    }
}
