package bench.run;

import java.util.List;
import sim.engine.Engine;
import sim.explore.Mishap;
import sim.explore.Scheduler;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * The work of a run in which a scheduler decides what happens next: a few operations, when the nodes have found together. Where
 * something goes wrong a third of them come before it, a third meanwhile, when the nodes have had time to notice, and a third
 * afterwards.
 */
final class Waves<A> {
    private static final long TIME_TO_BEGIN_NANOS = 2_000_000_000L;

    private final WorkloadRun<A> run;
    private final Engine engine;
    private final Dispatcher<A> dispatcher;
    private final Scheduler scheduler;
    private final Schedule schedule;
    private final List<Script.Cue> cues;
    private boolean oneIsComing;

    Waves(WorkloadRun<A> run, Scheduler scheduler) {
        this.run = run;
        this.engine = run.engine();
        this.dispatcher = run.dispatcher();
        this.scheduler = scheduler;
        var trial = run.trial();
        this.schedule = trial.schedule().orElseThrow();
        long seed = engine.randomness().seed();
        this.cues = trial.script()
                .orElseGet(() -> Script.draw(run.workload(), trial.options(), seed, schedule.operations()))
                .cues();
    }

    /** Awaits the end of all that is to be explored. */
    void run() {
        var silent = engine.loop().<Void>await(this);
        engine.loop().after(TIME_TO_BEGIN_NANOS, () -> {
            scheduler.explore(() -> oneIsComing || dispatcher.isBusy(), () -> silent.complete(null));
            begin();
        });
        silent.get();
    }

    private void begin() {
        long now = engine.loop().nanoTime();
        switch (schedule.mishap()) {
            case Mishap.CutOff(var node) -> suffer(new Act(Fault.PARTITION, now, Cut.off(node, engine.nodeIds())));
            case Mishap.Crashed(var node) -> suffer(new Act(Fault.CRASH, now, new Effect.Crash(node)));
            case Mishap.None _, Mishap.Late _, Mishap.Lost _ -> offer(cues, false);
        }
    }

    private void suffer(Act act) {
        offer(wave(0), false);
        scheduler.offer(
                () -> {
                    engine.faults().begin(act);
                    oneIsComing = true;
                    engine.loop().after(schedule.timeToNotice().toNanos(), () -> {
                        oneIsComing = false;
                        offer(wave(1), false);
                    });
                },
                () -> {
                    engine.faults().end(act).forEach(run::restart);
                    offer(wave(2), true);
                });
    }

    /** @param isPatient whether time may pass before the operations begin */
    private void offer(List<Script.Cue> operations, boolean isPatient) {
        operations.forEach(cue -> dispatcher.submit(cue, (client, start) -> scheduler.offer(client, isPatient, start)));
    }

    private List<Script.Cue> wave(int number) {
        int operations = schedule.operations();
        return cues.stream()
                .filter(cue -> cue.timeNanos() >= operations * number / 3)
                .filter(cue -> cue.timeNanos() < operations * (number + 1) / 3)
                .toList();
    }
}
