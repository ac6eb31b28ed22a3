package sim.nemesis;

import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Chance;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * What {@link Minorities} does to nodes that are labelled with several groups. One turn cuts the groups off from each
 * other. Every second turn takes one node out of each group, and the others leave one group without a majority.
 */
public final class GroupOutages implements Network.Interceptor {
    /** No node is out for this long before each turn, except during a {@link Disturbance}. */
    private static final Duration GAP = Duration.ofSeconds(8);

    /** Single nodes go out during the gap, this soon after one has got a request, so that they leave work half done. */
    private static final Duration MAX_DELAY = Duration.ofMillis(15);

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;
    private final List<Fault> kinds;
    private final List<List<String>> groups;
    private final IntSummaryStatistics requestSizes = new IntSummaryStatistics();

    private List<String> watched = List.of();
    private List<? extends Effect> pending = List.of();
    private Fault kind;
    private long turnEndNanos;

    GroupOutages(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("group outages", engine.loop()::nanoTime);
        this.kinds = context.faults().kinds().stream()
                .filter(Minorities.KINDS::contains)
                .toList();
        this.groups = groupsOf(engine);
        if (!kinds.isEmpty()) {
            beginTurn(0);
        }
    }

    static List<List<String>> groupsOf(Engine engine) {
        return engine.currentNodeIds().stream()
                .map(engine.labels()::groupOf)
                .filter(group -> !group.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the time at which the last of so many turns ends. */
    public static Duration endOfTurns(int turns, Duration outage) {
        return GAP.plus(outage).multipliedBy(turns);
    }

    private void beginTurn(int turn) {
        if (context.isOver()) {
            return;
        }
        List<String> nodes = engine.currentNodeIds();
        kind = Chance.oneOf(kinds, random);
        if (turn == 0 && kinds.contains(Fault.PARTITION)) {
            kind = Fault.PARTITION;
            pending = groups.stream()
                    .skip(1)
                    .flatMap(group -> Minorities.effects(kind, group, nodes).stream())
                    .toList();
        } else if (turn % 2 == 1) {
            watched = groups.stream()
                    .map(group -> group.get(turn / 2 % group.size()))
                    .toList();
            pending = Minorities.effects(kind, watched, nodes);
            Disturbance.of(context).ifPresent(this::disturbRemainingNodes);
        } else {
            List<String> group = groups.get(turn / 2 % groups.size());
            pending = group.stream()
                    .limit(group.size() / 2 + 1)
                    .flatMap(node -> Minorities.effects(kind, List.of(node), nodes).stream())
                    .toList();
        }
        long lengthNanos = GAP.plus(context.faults().interval()).toNanos();
        turnEndNanos = engine.loop().nanoTime() + lengthNanos;
        engine.loop().after(GAP.toNanos(), this::strike);
        engine.loop().after(lengthNanos, () -> beginTurn(turn + 1));
    }

    /** Hits one of the nodes that each group is about to depend on, until the earliest moment of the outage. */
    private void disturbRemainingNodes(Disturbance disturbance) {
        for (List<String> group : groups) {
            List<String> remaining =
                    group.stream().filter(node -> !watched.contains(node)).toList();
            if (!remaining.isEmpty()) {
                disturbance.hit(Chance.oneOf(remaining, random), GAP.dividedBy(2), random.nextBoolean());
            }
        }
    }

    /** Only watches, and takes over no message. The first half of the gap is too early for an outage. */
    @Override
    public boolean intercept(Departure departure) {
        long readyNanos = turnEndNanos - context.faults().interval().toNanos() - GAP.toNanos() / 2;
        Envelope envelope = departure.envelope();
        if (!envelope.involvesClient() || !engine.nodeIds().contains(envelope.dest())) {
            return false;
        }
        int size = envelope.message().body().toString().length();
        requestSizes.accept(size);
        boolean isLarge = size >= requestSizes.getAverage(); // so it probably takes several steps
        if (isLarge && departure.timeNanos() >= readyNanos && watched.contains(envelope.dest())) {
            engine.loop().after(random.nextLong(MAX_DELAY.toNanos() / 3, MAX_DELAY.toNanos()), this::strike);
        }
        return false;
    }

    private void strike() {
        for (Effect effect : pending) {
            context.strike(kind, effect, turnEndNanos - engine.loop().nanoTime());
        }
        pending = List.of();
        watched = List.of();
    }
}
