package bench.world;

import bench.trace.Trace;
import bench.trace.WireListener;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Effect;
import bench.world.faults.Fates;
import bench.world.faults.Fault;
import bench.world.faults.Link;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import node.Loop;
import node.RealTimeLoop;

/** Carries messages to mailboxes, late and out of order, and does to them what goes wrong at the moment. */
public final class Network {
    private static final int LAST_LINKS = 50;

    private final Loop loop;
    private final Latency latency;
    private final Consumer<Envelope> whenNobody;
    private final Map<String, Mailbox> mailboxes = new HashMap<>();
    private final Traffic traffic = new Traffic();
    private final Damage damage = new Damage();
    private final Deque<Link> lastLinks = new ArrayDeque<>(); // of the last messages between servers
    private final List<Act> current = new ArrayList<>();
    private final Trace trace; // null where nobody wants one
    private WireListener listener = WireListener.NONE;
    private TrafficGrowth growth; // null until clients are quiet
    private long disturbedUntilNanos = Long.MIN_VALUE; // by faults that are over, or hold back one message
    private Fates fates; // null while none are drawn
    private final Map<String, Long> lastStruckNanos = new HashMap<>(); // by whose message it was

    /** @param whenNobody told of each message to an inhabitant that there is not, or not any more */
    Network(Loop loop, Latency latency, Consumer<Envelope> whenNobody, Trace trace) {
        this.trace = trace;
        this.loop = loop;
        this.latency = latency;
        this.whenNobody = whenNobody;
    }

    void attach(String id, Inhabitant inhabitant) {
        Inhabitant observed = envelope -> {
            listener.received(envelope.id(), envelope.message());
            inhabitant.receive(envelope);
        };
        mailboxes.put(id, new Mailbox(loop, observed, this::passes, () -> struck(id)));
    }

    void detach(String id) {
        mailboxes.remove(id);
    }

    boolean knows(String id) {
        return mailboxes.containsKey(id);
    }

    /** Reports every message to {@code listener}. Must be called before the first message is sent. */
    public void listen(WireListener listener) {
        this.listener = listener;
    }

    void send(Envelope unsent) {
        var envelope = new Envelope(unsent.message(), traffic.all());
        traffic.sent(envelope);
        if (growth != null) {
            growth.count(envelope, loop.nanoTime());
        }
        listener.sent(envelope.id(), envelope.message());
        if (trace != null) trace.sent(envelope, envelope.message());
        if (!mailboxes.containsKey(envelope.dest())) whenNobody.accept(envelope);
        else if (fates == null || envelope.involvesClient()) carry(envelope, 0);
        else tempt(envelope);
    }

    private void tempt(Envelope envelope) {
        var src = envelope.src();
        var dest = envelope.dest();
        if (!src.equals(dest)) {
            if (lastLinks.size() == LAST_LINKS) lastLinks.removeFirst();
            lastLinks.addLast(Link.between(src, dest));
        }
        var drawn = fates.draw(src, dest, World.SERVICES.contains(src), loop.nanoTime());
        if (drawn.isEmpty()) {
            carry(envelope, 0);
            return;
        }
        var act = drawn.get();
        befall(envelope, act);
        var delaysNanos = act.effect() instanceof Effect.Fate fate ? fate.delaysNanos() : List.of(0L);
        if (delaysNanos.isEmpty()) lose(envelope, act);
        if (act.fault() != Fault.DUPLICATION) {
            disturbUntil(loop.nanoTime() + (delaysNanos.isEmpty() ? 0 : delaysNanos.getFirst()));
        }
        for (long delayNanos : delaysNanos) carry(envelope, delayNanos);
    }

    private void befall(Envelope envelope, Act act) {
        struck(envelope.src());
        struck(envelope.dest());
        damage.began(act);
        damage.struck(act);
        if (trace != null) trace.befell(envelope, act);
    }

    private void struck(String id) {
        lastStruckNanos.put(id, loop.nanoTime());
    }

    /** Whether a message from or to {@code id} was lost, doubled or held back, by itself, from {@code sinceNanos} on. */
    boolean wasStruck(String id, long sinceNanos) {
        return lastStruckNanos.getOrDefault(id, Long.MIN_VALUE) >= sinceNanos;
    }

    private void disturbUntil(long nanos) {
        disturbedUntilNanos = Math.max(disturbedUntilNanos, nanos);
    }

    /** Whether a fault that has affected a message or a node was active at any time from {@code sinceNanos} on. */
    boolean wasDisturbedSince(long sinceNanos) {
        return disturbedUntilNanos >= sinceNanos || current.stream().anyMatch(damage::hasBeenDoneBy);
    }

    /** Starts to measure the traffic of a period in which clients send nothing. */
    public TrafficGrowth measureGrowth(Duration quietPeriod) {
        growth = new TrafficGrowth(loop.nanoTime(), quietPeriod);
        return growth;
    }

    private void lose(Envelope envelope, Act act) {
        traffic.lost(envelope);
        if (trace != null) trace.lost(envelope, act);
    }

    private void carry(Envelope envelope, long heldBackNanos) {
        if (loop instanceof Scheduler scheduler) {
            if (scheduler.send(envelope, () -> deliver(envelope, 0))) return;
            var fate = new Effect.Fate(envelope.src(), envelope.dest(), List.of());
            var loss = new Act(Fault.LOSS, loop.nanoTime(), fate);
            befall(envelope, loss);
            lose(envelope, loss);
            return;
        }
        long nanos = latency.drawTransitNanos() + heldBackNanos + spikeNanos(envelope);
        loop.after(nanos, () -> deliver(envelope, latency.drawNanos(envelope)));
    }

    // tag::spike[]
    private long spikeNanos(Envelope envelope) {
        long nanos = 0;
        for (var act : current) {
            if (!(act.effect() instanceof Effect.Spike(long delayNanos)) || envelope.involvesClient()) continue;
            damage.struck(act);
            nanos += delayNanos;
        }
        return nanos;
    }
    // end::spike[]

    private void deliver(Envelope envelope, long delayNanos) {
        var mailbox = mailboxes.get(envelope.dest());
        if (mailbox != null) mailbox.put(envelope, delayNanos); // else it was a client, and has been closed since
    }

    private boolean passes(Envelope envelope) {
        boolean passes = true;
        for (var act : current) {
            if (!keepsBack(act.effect(), envelope)) continue;
            damage.struck(act);
            if (passes) lose(envelope, act);
            passes = false;
        }
        if (passes) traffic.arrived(envelope);
        return passes;
    }

    private boolean keepsBack(Effect effect, Envelope envelope) {
        return switch (effect) {
            case Cut cut -> cut.separates(envelope.src(), envelope.dest());
            case Effect.Crash(var node) -> node.equals(envelope.dest()) && !waitsForRestart(envelope);
            default -> false;
        };
    }

    /** A {@link ProcessNode} keeps a client's request until it has restarted. */
    private boolean waitsForRestart(Envelope envelope) {
        return loop instanceof RealTimeLoop && Envelope.isClient(envelope.src());
    }

    void begin(Act act) {
        damage.began(act);
        if (act.effect() instanceof Effect.OfNode) damage.struck(act);
        current.add(act);
        if (trace != null) trace.began(act);
    }

    void end(Act act) {
        current.remove(act);
        if (damage.hasBeenDoneBy(act)) {
            disturbUntil(loop.nanoTime());
        }
        if (trace != null) trace.over(act);
    }

    /** @param fates for each message to come; null for none */
    public void tempt(Fates fates) {
        this.fates = fates;
    }

    /** The links that have carried the last messages between servers, one for each message. */
    public List<Link> lastLinks() {
        return List.copyOf(lastLinks);
    }

    public Damage damage() {
        return damage;
    }

    public Traffic traffic() {
        return traffic;
    }
}
