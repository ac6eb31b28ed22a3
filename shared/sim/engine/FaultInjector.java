package sim.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.EarlyTimer;
import sim.fault.Effect;

/**
 * The one interpreter of faults that last for a while. Random faults, schedules, the search and the verbs of a scripted
 * test all end up here. Faults may overlap: a node is down, for example, until the last crash that affects it ends.
 */
public final class FaultInjector {
    private final Engine engine;
    private final FaultLog log;
    private final List<Act> active = new ArrayList<>();
    private final Map<String, NodeCondition> conditions = new LinkedHashMap<>();

    FaultInjector(Engine engine) {
        this.engine = engine;
        this.log = new FaultLog(engine.loop()::nanoTime, Collections.unmodifiableList(active));
        engine.nodeIds().forEach(id -> conditions.put(id, new NodeCondition(id)));
    }

    /** Starts a fault, which lasts until {@link #end}. */
    public void begin(Act act) {
        log.began(act);
        active.add(act);
        engine.recorder().began(act);
        conditions.forEach((id, condition) -> {
            boolean wasDown = condition.isDown();
            boolean wasPaused = condition.isPaused();
            condition.update(active);
            if (condition.isDown() && !wasDown) {
                log.outageBegan(id);
                engine.server(id).crash();
            }
            if (condition.isPaused() && !wasPaused) {
                log.outageBegan(id);
                engine.server(id).pause();
            }
        });
        EarlyTimer.of(act.effect())
                .flatMap(early -> engine.server(early.node()).runningTimers().stream()
                        .filter(timer -> timer.name().equals(early.timer()))
                        .findFirst())
                .ifPresent(timer -> engine.loop().after(0, timer::fire));
    }

    /**
     * Ends a fault, if it is active.
     *
     * @return the nodes that are no longer kept down. The caller must {@linkplain Engine#restart restart} them.
     */
    public List<String> end(Act act) {
        int index = active.indexOf(act);
        if (index < 0) {
            return List.of();
        }
        log.ended(active.remove(index));
        engine.recorder().over(act);
        var toRestart = new ArrayList<String>();
        conditions.forEach((id, condition) -> {
            boolean wasDown = condition.isDown();
            boolean wasPaused = condition.isPaused();
            condition.update(active);
            if (wasDown && !condition.isDown()) {
                toRestart.add(id);
            }
            if (wasPaused && !condition.isPaused()) {
                engine.server(id).resume();
                log.outageEnded(id);
            }
        });
        return toRestart;
    }

    /** Returns the faults that have begun and not ended, the oldest first. */
    public List<Act> active() {
        return List.copyOf(active);
    }

    public NodeCondition condition(String node) {
        return conditions.get(node);
    }

    public FaultLog log() {
        return log;
    }

    /** Returns the first active fault that drops this message on arrival, or null if none does. */
    Act dropping(Envelope envelope) {
        Act first = null;
        for (Act act : active) {
            if (drops(act.effect(), envelope)) {
                log.struck(act);
                first = first == null ? act : first;
            }
        }
        return first;
    }

    private boolean drops(Effect effect, Envelope envelope) {
        String dest = envelope.dest();
        if (effect instanceof Cut cut) {
            return cut.separates(envelope.src(), dest);
        }
        return effect.crashes(dest)
                && conditions.containsKey(dest)
                && !engine.server(dest).keepsWhileDown(envelope);
    }

    // tag::spike[]
    /** Returns the delay that active faults add to a message. */
    long delayNanos(Envelope envelope) {
        long nanos = 0;
        for (Act act : active) {
            if (act.effect() instanceof Effect.Spike(long delayNanos) && !envelope.involvesClient()) {
                log.struck(act);
                nanos += delayNanos;
            }
        }
        return nanos;
    }
    // end::spike[]
}
