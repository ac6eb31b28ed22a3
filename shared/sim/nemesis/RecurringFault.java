package sim.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.fault.Act;
import sim.fault.Chance;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.RandomFaults;
import sim.service.Services;

/**
 * One kind of fault that comes and goes at random times. Each kind has its own random streams, and its times do not
 * depend on what the nodes do. So in a mixture of faults, each does what it would do alone.
 */
final class RecurringFault {
    /** What all random faults of a nemesis share. */
    record Context(
            Nemesis nemesis,
            Engine engine,
            RandomFaults faults,
            RandomMessageFaults messageFaults,
            Duration duration,
            long endNanos) {
        boolean isOver() {
            return nemesis.isStopped()
                    || engine.loop().nanoTime() >= endNanos
                    || engine.currentNodeIds().isEmpty();
        }

        /** Delivers an old message again, unless the shrinker has left that out. */
        void repeat(Departure old) {
            Act duplication =
                    old.fault(Fault.DUPLICATION, List.of(0L, engine.loop().nanoTime() - old.timeNanos()));
            if (!faults.omitted().contains(duplication)) {
                engine.network().repeat(old, duplication);
            }
        }

        /** Begins a fault that ends by itself, unless the time for faults is over or the shrinker has left it out. */
        void strike(Fault kind, Effect effect, long lengthNanos) {
            var act = new Act(kind, engine.loop().nanoTime(), effect);
            if (!isOver() && !faults.omitted().contains(act)) {
                nemesis.begin(act);
                engine.loop().after(lengthNanos, () -> nemesis.end(act));
            }
        }
    }

    /** A fault lasts for this fraction of the run, which is sometimes longer than clients wait. */
    private static final double MIN_LENGTH = 0.01;

    private static final double MAX_LENGTH = 0.3;
    private static final double MAX_LENGTH_NANOS = 8e9;

    /** The gap until the next fault of the same kind, as a fraction of the run. */
    private static final double MIN_GAP = 0.1;

    private static final double MAX_GAP = 0.6;

    /** A fault that has affected nothing moves to another target at this interval, as a fraction of the run. */
    private static final double RETARGET_INTERVAL = 0.05;

    private final Context context;
    private final Engine engine;
    private final Fault kind;
    private final RandomGenerator random;
    private final RandomGenerator randomTargets;
    private final ToLongFunction<RandomGenerator> lengthNanos;
    private final ToLongFunction<RandomGenerator> gapNanos;
    private final boolean retargets;
    private List<Act> latest = List.of();

    private RecurringFault(
            Context context,
            Fault kind,
            String stream,
            ToLongFunction<RandomGenerator> lengthNanos,
            ToLongFunction<RandomGenerator> gapNanos,
            boolean retargets) {
        this.context = context;
        this.engine = context.engine();
        this.kind = kind;
        this.random = engine.randomness().stream(stream);
        this.randomTargets = engine.randomness().stream(stream + " elsewhere");
        this.lengthNanos = lengthNanos;
        this.gapNanos = gapNanos;
        this.retargets = retargets;
    }

    /** Starts Maelstrom's partitions, the first of them at once. */
    static void startJepsenPartitions(Context context) {
        ToLongFunction<RandomGenerator> nanos =
                random -> JepsenPartitions.drawNanos(context.faults().interval(), random);
        new RecurringFault(context, Fault.PARTITION, JepsenPartitions.STREAM, nanos, nanos, false).strike();
    }

    /** Starts any other fault, which begins with a gap. */
    static void start(Context context, Fault kind) {
        long runNanos = context.duration().toNanos();
        ToLongFunction<RandomGenerator> length;
        ToLongFunction<RandomGenerator> gap;
        if (context.faults().paced().contains(kind)) {
            // In a short run the mean is less than the interval, so that the first fault begins and ends in time.
            long meanNanos = Math.min(context.faults().interval().toNanos(), runNanos / 5);
            length = random -> 1 + (long) (random.nextDouble() * 2 * meanNanos);
            gap = length;
        } else {
            double maxLengthNanos = Math.min(MAX_LENGTH * runNanos, MAX_LENGTH_NANOS);
            length = random -> (long) Chance.logUniform(MIN_LENGTH * runNanos, maxLengthNanos, random);
            gap = random -> (long) Chance.logUniform(MIN_GAP * runNanos, MAX_GAP * runNanos, random);
        }
        new RecurringFault(context, kind, kind.word(), length, gap, true).strikeAfterGap();
    }

    private void strikeAfterGap() {
        engine.loop().after(gapNanos.applyAsLong(random), this::strike);
    }

    private void strike() {
        if (context.isOver()) {
            return;
        }
        if (kind.befallsSingleMessages()) {
            context.messageFaults().forceNext(kind);
            strikeAfterGap();
            return;
        }
        replaceLatest(draw(random));
        long length = lengthNanos.applyAsLong(random);
        long untilNext = length + gapNanos.applyAsLong(random);
        long retargetNanos =
                Math.max(1, (long) (RETARGET_INTERVAL * context.duration().toNanos()));
        for (long delay = length; delay < untilNext; delay += retargets ? retargetNanos : untilNext) {
            engine.loop().after(delay, this::endOrRetarget);
        }
        engine.loop().after(untilNext, this::strike);
    }

    private void endOrRetarget() {
        if (context.isOver()) {
            return;
        }
        Effect other = draw(randomTargets); // even if it is not needed, so that later draws stay the same
        if (retargets
                && latest.stream()
                        .noneMatch(
                                act -> isOmitted(act) || engine.faults().log().hasStruck(act))) {
            replaceLatest(other);
        } else {
            latest.forEach(context.nemesis()::end);
        }
    }

    /** Maelstrom's partitions, which never change their target, know nothing of labels either. */
    private void replaceLatest(Effect drawn) {
        latest.forEach(context.nemesis()::end);
        Optional<List<Effect>> redirected =
                retargets ? context.nemesis().targets().redirect(kind) : Optional.empty();
        latest = redirected.orElse(List.of(drawn)).stream()
                .map(effect -> new Act(kind, engine.loop().nanoTime(), effect))
                .toList();
        latest.stream().filter(act -> !isOmitted(act)).forEach(context.nemesis()::begin);
    }

    private boolean isOmitted(Act act) {
        return context.faults().omitted().contains(act);
    }

    private Effect draw(RandomGenerator from) {
        List<String> nodes = engine.currentNodeIds();
        return switch (kind) {
            case PARTITION ->
                context.faults().hasJepsenPartitions() ? Cut.partition(nodes, from) : Cut.realPartition(nodes, from);
            case ONE_WAY -> Cut.oneWay(nodes, Services.IDS, from);
            case LINK -> Cut.link(context.messageFaults().recentLinks(), from);
            case SPIKE -> Effect.Spike.draw(from);
            case SLOW -> Effect.Slow.draw(nodes, from);
            case PAUSE -> Effect.Pause.draw(nodes, from);
            case CRASH -> Effect.Crash.draw(nodes, from);
            case CLOCK -> Effect.Clock.draw(nodes, from);
            case POWER_LOSS -> new Effect.PowerLoss();
            case LOSS, DUPLICATION, REORDERING, SERVICE_TIMEOUT, CONTENTION ->
                throw new IllegalStateException(kind + " is drawn for each message");
        };
    }
}
