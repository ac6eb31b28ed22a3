package sim.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.engine.Engine;
import sim.fault.Act;
import sim.fault.Chance;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;

/** Takes out each largest minority of the nodes in turn, such as every pair of five nodes, in a random order. */
public final class Minorities {
    /** The faults that can take nodes out. */
    public static final Set<Fault> KINDS = Set.of(Fault.PARTITION, Fault.PAUSE, Fault.CRASH);

    /** All nodes are connected for this long before the first turn, and between two that have a node in common. */
    private static final Duration GAP = Duration.ofSeconds(5);

    /** A large cluster has too many minorities to list. */
    private static final int MAX_MINORITIES = 100;

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;
    private final List<Fault> kinds;
    private final List<List<String>> minorities;

    Minorities(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("minorities");
        this.kinds = context.faults().kinds().stream().filter(KINDS::contains).toList();
        this.minorities = minoritiesOf(engine.nodeIds());
        Collections.shuffle(minorities, random);
    }

    /** Returns a time within which each minority has been out for {@code outage}. */
    public static Duration lengthOfRound(int nodeCount, Duration outage) {
        int turns = minoritiesOf(Collections.nCopies(nodeCount, "")).size();
        return GAP.plus(outage).multipliedBy(turns);
    }

    private static List<List<String>> minoritiesOf(List<String> nodes) {
        return subsets(nodes, (nodes.size() - 1) / 2);
    }

    private static List<List<String>> subsets(List<String> nodes, int size) {
        var subsets = new ArrayList<List<String>>();
        if (size == 0) {
            subsets.add(List.of());
        }
        for (int first = 0; size > 0 && first + size <= nodes.size() && subsets.size() < MAX_MINORITIES; first++) {
            for (List<String> rest : subsets(nodes.subList(first + 1, nodes.size()), size - 1)) {
                var subset = new ArrayList<>(rest);
                subset.addFirst(nodes.get(first));
                subsets.add(subset);
            }
        }
        return subsets;
    }

    void start() {
        if (!kinds.isEmpty()) {
            engine.loop().after(GAP.toNanos(), () -> takeOut(0));
        }
    }

    private void takeOut(int turn) {
        if (context.isOver()) {
            return;
        }
        Duration outage = context.faults().interval();
        Fault kind = Chance.oneOf(kinds, random);
        for (Effect effect : effects(kind, minority(turn))) {
            var act = new Act(kind, engine.loop().nanoTime(), effect);
            if (!context.faults().omitted().contains(act)) {
                context.nemesis().begin(act);
                engine.loop().after(outage.toNanos(), () -> context.nemesis().end(act));
            }
        }
        Duration gap = Collections.disjoint(minority(turn), minority(turn + 1)) ? Duration.ZERO : GAP;
        engine.loop().after(outage.plus(gap).toNanos(), () -> takeOut(turn + 1));
    }

    private List<String> minority(int turn) {
        return minorities.get(turn % minorities.size());
    }

    private List<? extends Effect> effects(Fault kind, List<String> minority) {
        List<String> majority = engine.nodeIds().stream()
                .filter(node -> !minority.contains(node))
                .toList();
        return switch (kind) {
            case PAUSE -> minority.stream().map(Effect.Pause::new).toList();
            case CRASH -> minority.stream().map(Effect.Crash::new).toList();
            default -> List.of(Cut.between(minority, majority));
        };
    }
}
