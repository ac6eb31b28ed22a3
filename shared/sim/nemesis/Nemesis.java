package sim.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import sim.engine.Engine;
import sim.engine.Network;
import sim.fault.Act;
import sim.fault.Aim;
import sim.fault.Fault;
import sim.fault.FaultSchedule;
import sim.fault.NodeSelector;
import sim.fault.RandomFaults;

/** Starts and ends faults as time passes, from a schedule or at random. The name is Jepsen's. */
public final class Nemesis {
    private final Engine engine;
    private final Consumer<String> restart;
    private final Targets targets;
    private final List<Act> active = new ArrayList<>();
    private final List<Network.Interceptor> interceptors = new ArrayList<>();
    private boolean isStopped;

    /** When a crash ends, {@code restart} gets the node's id, in a task of its own. */
    public Nemesis(Engine engine, Consumer<String> restart) {
        this(engine, restart, Optional.empty());
    }

    /** Creates a nemesis whose random faults hit the selected nodes, if there is a selector. */
    public Nemesis(Engine engine, Consumer<String> restart, Optional<NodeSelector> selector) {
        this.engine = engine;
        this.restart = restart;
        this.targets = new Targets(engine, selector);
    }

    /** Applies a schedule whose times count from now. */
    public void start(FaultSchedule schedule) {
        var ofMessages = new ArrayList<FaultSchedule.OnMessage>();
        for (FaultSchedule.Entry entry : schedule.entries()) {
            switch (entry) {
                case FaultSchedule.OnMessage fault -> ofMessages.add(fault);
                case FaultSchedule.Interval fault when fault.start().isZero() -> apply(fault);
                case FaultSchedule.Interval fault ->
                    engine.loop().after(fault.start().toNanos(), () -> apply(fault));
            }
        }
        if (!ofMessages.isEmpty()) {
            intercept(new ScheduledMessageFaults(engine, ofMessages));
        }
    }

    private void apply(FaultSchedule.Interval interval) {
        if (!isStopped) {
            var act = new Act(interval.fault(), engine.loop().nanoTime(), interval.effect());
            begin(act);
            engine.loop().after(interval.end().minus(interval.start()).toNanos(), () -> end(act));
        }
    }

    /**
     * Draws faults for {@code duration}. As in Jepsen, those that are active after that stay so until {@link #stop},
     * and single messages keep being affected.
     */
    public void start(RandomFaults faults, Duration duration) {
        var messageFaults = new RandomMessageFaults(engine, faults);
        var context = new RecurringFault.Context(
                this, engine, faults, messageFaults, duration, engine.loop().nanoTime() + duration.toNanos());
        if (faults.hasJepsenPartitions()) {
            RecurringFault.startJepsenPartitions(context);
        }
        if (!faults.aims().isEmpty()) {
            intercept(new AimedFaults(context));
        }
        if (faults.aims().contains(Aim.CHASE)) {
            intercept(new Chase(context));
        }
        if (faults.aims().contains(Aim.AMBUSH)) {
            intercept(new Ambush(context));
        }
        if (faults.aims().contains(Aim.OLD_MESSAGES) && faults.kinds().contains(Fault.DUPLICATION)) {
            intercept(new OldMessages(context));
        }
        if (faults.aims().contains(Aim.CONFIRMATION) && faults.kinds().contains(Fault.PARTITION)) {
            intercept(new LongOutages(context));
            return; // The other nodes must be able to go on working.
        }
        if (faults.aims().contains(Aim.STALL) && faults.kinds().contains(Fault.PAUSE)) {
            intercept(new Stalls(context));
            return;
        }
        if (faults.aims().contains(Aim.RETURNING_LEADER) && faults.kinds().containsAll(ReturningLeader.KINDS)) {
            intercept(new ReturningLeader(context));
            return;
        }
        if (faults.aims().contains(Aim.MINORITIES)) {
            if (GroupOutages.groupsOf(engine).size() > 1) {
                intercept(new GroupOutages(context));
            } else {
                new Minorities(context).start();
            }
            return; // Any other fault would excuse the majority.
        }
        if (!faults.kinds().isEmpty()) {
            intercept(messageFaults);
        }
        for (Fault kind : faults.kinds()) {
            RecurringFault.start(context, kind);
        }
    }

    private void intercept(Network.Interceptor interceptor) {
        interceptors.add(interceptor);
        engine.network().intercept(interceptor);
    }

    void begin(Act act) {
        active.add(act);
        engine.faults().begin(act);
    }

    void end(Act act) {
        if (active.remove(act)) {
            for (String node : engine.faults().end(act)) {
                engine.loop().after(0, () -> restart.accept(node));
            }
        }
    }

    Targets targets() {
        return targets;
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Ends the active faults of nodes, and leaves those of the network. */
    public void endNodeFaults() {
        List.copyOf(active).stream().filter(act -> act.effect().affectsNodes()).forEach(this::end);
    }

    /** Ends the faults that {@link #start(RandomFaults, Duration)} has drawn, once their time is up, and draws others. */
    public void switchTo(RandomFaults faults, Duration duration) {
        stop();
        isStopped = false;
        start(faults, duration);
    }

    /** Ends all faults that this nemesis has started, and starts no more. */
    public void stop() {
        isStopped = true;
        interceptors.forEach(engine.network()::remove);
        List.copyOf(active).forEach(this::end);
    }
}
