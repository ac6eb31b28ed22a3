package sim.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.NodeChange;

/**
 * The one interpreter of faults that last for a while. Random faults, schedules, the search and the verbs of a scripted
 * test all end up here. Faults may overlap: a node is down, for example, until the last crash that affects it ends.
 */
public final class FaultInjector {
    private final Engine engine;
    private final FaultLog log;
    private final List<Act> active = new ArrayList<>();
    private final Map<String, NodeCondition> conditions = new LinkedHashMap<>();
    private final Map<String, Act> retirements = new HashMap<>();

    FaultInjector(Engine engine) {
        this.engine = engine;
        this.log = new FaultLog(engine.loop()::nanoTime, Collections.unmodifiableList(active));
        engine.nodeIds().forEach(id -> conditions.put(id, new NodeCondition(id)));
    }

    /** Starts a fault, which lasts until {@link #end}. */
    public void begin(Act act) {
        log.began(act);
        activate(act);
    }

    /** Makes a change that stays out of the log, and returns the nodes to restart. */
    List<String> change(NodeChange change) {
        if (!isPossible(change)) {
            return List.of();
        }
        var act = new Act(Fault.CRASH, engine.loop().nanoTime(), change);
        activate(act);
        return deactivate(act);
    }

    private void activate(Act act) {
        active.add(act);
        engine.recorder().began(act);
        stopAffectedNodes();
        switch (act.effect()) {
            case NodeChange change when isPossible(change) -> apply(change, act);
            case EarlyTimer early when conditions.containsKey(early.node()) -> fire(early);
            default -> {}
        }
    }

    private void stopAffectedNodes() {
        conditions.forEach((id, condition) -> {
            boolean wasDown = condition.isDown();
            boolean wasPaused = condition.isPaused();
            condition.update(active);
            if (condition.isDown() && !wasDown) {
                log.outageBegan(id);
                engine.server(id).crash();
                engine.labels().crashed(id);
            }
            if (condition.isPaused() && !wasPaused) {
                log.outageBegan(id);
                engine.server(id).pause();
            }
        });
    }

    /** A retry or an edited schedule may add a node twice, or change one that was never added. That does nothing. */
    private boolean isPossible(NodeChange change) {
        boolean exists = conditions.containsKey(change.node());
        return change.kind() == NodeChange.Kind.ADD ? !exists : exists;
    }

    private void apply(NodeChange change, Act act) {
        String node = change.node();
        switch (change.kind()) {
            case ADD -> {
                conditions.put(node, NodeCondition.addedBy(act, node));
                engine.register(node);
                stopAffectedNodes();
            }
            case RETIRE -> {
                retirements.putIfAbsent(node, act);
                conditions.get(node).retire();
                log.retired(node);
            }
            case WIPE -> engine.server(node).wipe();
        }
    }

    private void fire(EarlyTimer early) {
        engine.server(early.node()).runningTimers().stream()
                .filter(timer -> timer.name().equals(early.timer()))
                .findFirst()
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
        log.ended(active.get(index));
        return deactivate(act);
    }

    private List<String> deactivate(Act act) {
        active.remove(act);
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

    boolean isRetired(String node) {
        return retirements.containsKey(node);
    }

    public FaultLog log() {
        return log;
    }

    /** Returns the retirement or the first active fault that drops this message on arrival, or null if none does. */
    Act dropping(Envelope envelope) {
        if (isRetired(envelope.dest())) {
            return retirements.get(envelope.dest());
        }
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
}
