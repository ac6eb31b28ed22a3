package bench.run;

import bench.workload.Options;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sim.fault.Fault;
import sim.nemesis.GroupOutages;

/** The stress runs of stage 9. They follow the cycle of {@link RaftRuns}, with runs that suit several groups. */
record ShardRuns() implements StageRuns {
    /** Each run of several groups costs as much as several runs of one. */
    private static final int RUNS = 48;

    private static final int TWO_GROUPS = 6;

    /** Some rules apply only to a run without faults, such as that moved data leaves its group. */
    private static final long SEED_WITHOUT_FAULTS = 2;

    private static final double FAULTLESS_RATE = 6;

    /** Enough to ask each group for each shard a few times in an outage. */
    private static final double FAILOVER_RATE_PER_NODE = 0.75;

    /** One turn of each kind. */
    private static final int FEW_TURNS = 3;

    /** Each of three groups loses its majority once. */
    private static final int ALL_TURNS = 7;

    /** Leaves a node just enough time to reply before its client gives up. */
    private static final Duration STALL = Duration.ofMillis(4_600);

    private static final long SEED_OF_STALLS = 11;
    private static final Duration STALLS_LENGTH = Duration.ofSeconds(150);
    private static final double STALLS_RATE = 3;
    private static final Duration LATE_MESSAGES_LENGTH = Duration.ofSeconds(25);
    private static final double LATE_MESSAGES_RATE = 20;

    @Override
    public int count() {
        return RUNS;
    }

    /** Two groups show most of what three do, and cost less. */
    @Override
    public List<Integer> sizes(int officialSize) {
        return List.of(TWO_GROUPS, TWO_GROUPS, TWO_GROUPS, officialSize);
    }

    @Override
    public Optional<Trial> trial(Draw draw) {
        long seed = draw.seed();
        if (seed % RaftRuns.RUNS_PER_OFFICIAL_RUN == 1) {
            return Optional.of(draw.official());
        }
        if (seed == SEED_WITHOUT_FAULTS) {
            return Optional.of(withoutFaults(draw.official()));
        }
        int turn = Math.floorMod(seed, RaftRuns.CYCLE);
        if (turn == RaftRuns.FIRST_FAILOVER) {
            return Optional.of(failover(draw));
        }
        if (seed == RaftRuns.SEED_OF_LONG_OUTAGES) {
            return Optional.of(RaftRuns.longOutages(draw, TWO_GROUPS));
        }
        if (seed == SEED_OF_STALLS) {
            return Optional.of(stalls(draw));
        }
        if (turn == RaftRuns.FIRST_OLD_MESSAGES) { // Without partitions, more moves and commits finish.
            return Optional.of(RaftRuns.oldMessages(draw, TWO_GROUPS, Set.of(Fault.DUPLICATION)));
        }
        boolean wouldBeCongested =
                turn == RaftRuns.FIRST_DIVERGENCE || StressStyle.of(seed).isCongested();
        return wouldBeCongested ? Optional.of(lateMessages(draw)) : Optional.empty();
    }

    /** It is as long as the official run, because cold processes may serve nothing for seconds. */
    private static Trial withoutFaults(Trial official) {
        Options options = official.options();
        return official.with(options.scaledTo(TWO_GROUPS, 2 * TWO_GROUPS, FAULTLESS_RATE, options.timeLimit())
                .struckBy(false, Set.of()));
    }

    private static Trial stalls(Draw draw) {
        var stress = new Stress(draw.seed(), STALL, STALLS_LENGTH, true, StressStyle.STALLS);
        return RaftRuns.stressedThroughout(
                draw, TWO_GROUPS, STALLS_RATE, stress.style().essentialFaults(), stress);
    }

    /** Many operations must time out here, so each node has four clients. */
    private static Trial failover(Draw draw) {
        Options official = draw.official().options();
        boolean isFirst = draw.seed() == RaftRuns.FIRST_FAILOVER;
        int nodes = isFirst ? TWO_GROUPS : official.nodeCount();
        Duration timeLimit = GroupOutages.endOfTurns(isFirst ? FEW_TURNS : ALL_TURNS, RaftRuns.LONG_OUTAGE);
        return RaftRuns.failover(draw, official.scaledTo(nodes, 4 * nodes, FAILOVER_RATE_PER_NODE * nodes, timeLimit));
    }

    /**
     * Takes the place of a congested run, in which no request would get through several groups. Nothing holds the
     * cluster up here, so the duplicates of one move or commit arrive during later ones.
     */
    private static Trial lateMessages(Draw draw) {
        Options options = draw.official()
                .options()
                .scaledTo(TWO_GROUPS, 4 * TWO_GROUPS, LATE_MESSAGES_RATE, LATE_MESSAGES_LENGTH)
                .struckBy(false, EnumSet.of(Fault.DUPLICATION, Fault.REORDERING));
        return draw.official()
                .with(options)
                .with(new Stress(draw.seed(), RaftRuns.SHORT_OUTAGE, LATE_MESSAGES_LENGTH, true, StressStyle.PACED));
    }
}
