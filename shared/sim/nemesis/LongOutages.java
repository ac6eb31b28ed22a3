package sim.nemesis;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * Cuts off a node just as it confirms a request, and separates all groups, for one interval. Whatever the node still
 * had to tell the others is lost, and they keep serving for longer than they are likely to wait for it.
 */
public final class LongOutages implements Network.Interceptor {
    /** The cluster is whole for this long before each outage. */
    private static final Duration GAP = Duration.ofSeconds(10);

    private final RecurringFault.Context context;
    private final Engine engine;
    private final List<List<String>> groups;

    /** By node, the groups that have served its requests since a client last asked it. */
    private final Map<String, Set<List<String>>> groupsAsked = new HashMap<>();

    private long readyNanos;

    LongOutages(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.groups = GroupOutages.groupsOf(engine);
        this.readyNanos = engine.loop().nanoTime() + GAP.toNanos();
    }

    /** Returns a time limit that leaves room for so many outages. */
    public static Duration timeFor(int outages, Duration length) {
        return GAP.plus(length).multipliedBy(outages).plus(GAP);
    }

    /** Only watches, and takes over no message. For a while, it waits for a request that involved several groups. */
    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        long waitedNanos = departure.timeNanos() - readyNanos;
        if (waitedNanos < 0 || context.isOver()) {
            return false;
        }
        if (AimedFaults.isSuccessForClient(envelope, engine)) {
            if (groupsAsked.getOrDefault(envelope.src(), Set.of()).size() > 1 || waitedNanos > GAP.toNanos()) {
                strike(envelope.src());
            }
        } else if (envelope.involvesClient()) {
            groupsAsked.remove(envelope.dest());
        } else if (AimedFaults.isSuccess(envelope)) {
            groupsAsked
                    .computeIfAbsent(envelope.dest(), _ -> new HashSet<>())
                    .add(engine.labels().groupOf(envelope.src()));
        }
        return false;
    }

    private void strike(String node) {
        long lengthNanos = context.faults().interval().toNanos();
        readyNanos = engine.loop().nanoTime() + lengthNanos + GAP.toNanos();
        groupsAsked.clear();
        for (List<String> side :
                Stream.concat(Stream.of(List.of(node)), groups.stream().skip(1)).toList()) {
            for (Effect cut : Minorities.effects(Fault.PARTITION, side, engine.currentNodeIds())) {
                var act = new Act(Fault.PARTITION, engine.loop().nanoTime(), cut);
                if (!context.faults().omitted().contains(act)) {
                    context.nemesis().begin(act);
                    engine.loop().after(lengthNanos, () -> context.nemesis().end(act));
                }
            }
        }
    }
}
