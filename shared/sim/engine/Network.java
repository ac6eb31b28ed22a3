package sim.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import node.Loop;
import sim.event.Recorder;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.Fault;

/** Carries messages from their senders to the mailboxes of their receivers, and applies faults on the way. */
public final class Network {
    /** Sees each message as it is sent. */
    public interface Interceptor {
        /** Returns true if it takes the message over. Then it calls {@link #apply} for it, now or later. */
        boolean intercept(Departure departure);
    }

    private record Route(String src, String dest) {}

    private final Engine engine;
    private final Loop loop;
    private final Transport transport;
    private final Duration serviceTime;
    private final Recorder recorder;
    private final FaultInjector faults;
    private final Map<String, Mailbox> mailboxes = new HashMap<>();
    private final Map<String, ServiceQueue> queues = new HashMap<>();
    private final ObjLongConsumer<Envelope> delivery = this::deliver;
    private final List<Interceptor> interceptors = new ArrayList<>();
    private final Traffic traffic = new Traffic();

    /** The number of messages that were sent over each route at {@code instantNanos}. */
    private final Map<Route, Integer> sentInInstant = new HashMap<>();

    private long instantNanos;
    private boolean rewritesJson;
    private boolean imitatesMaelstrom = true;
    private TrafficGrowth growth; // null until it is measured

    Network(Engine engine, Transport transport, Duration serviceTime) {
        this.engine = engine;
        this.loop = engine.loop();
        this.transport = transport;
        this.serviceTime = serviceTime;
        this.recorder = engine.recorder();
        this.faults = engine.faults();
    }

    /** Gives {@code endpoint} the messages for {@code id} from now on, in a new mailbox. */
    public void attach(String id, Endpoint endpoint) {
        Endpoint receiver = Envelope.isClient(id)
                ? endpoint
                : queues.computeIfAbsent(id, _ -> new ServiceQueue(loop, serviceTime))
                        .inFrontOf(endpoint);
        mailboxes.put(
                id, new Mailbox(loop, receiver, this::passes, () -> faults.log().heldUp(id)));
    }

    void detach(String id) {
        mailboxes.remove(id);
    }

    /** Whether {@code id} is on the network. */
    public boolean knows(String id) {
        return mailboxes.containsKey(id);
    }

    /** Adds an interceptor, which sees the messages that no earlier one has taken over. */
    public void intercept(Interceptor interceptor) {
        interceptors.add(interceptor);
    }

    public void remove(Interceptor interceptor) {
        interceptors.remove(interceptor);
    }

    /** Passes every later message on as {@link MaelstromJson} describes. */
    public void rewriteJsonAsMaelstrom() {
        rewritesJson = true;
    }

    /**
     * Drops two of Maelstrom's habits, which would distort the figures of a load. A message no longer waits in the {@link
     * Mailbox} behind one that is still on its way, and the {@link TransitTime} no longer shrinks as the run goes on.
     */
    public void stopImitatingMaelstrom() {
        imitatesMaelstrom = false;
        transport.skipWarmUp();
    }

    void send(Envelope unsent, OptionalInt writtenBytes) {
        if (rewritesJson) {
            MaelstromJson.rewrite(unsent.message().body());
        }
        var envelope = new Envelope(unsent.message(), traffic.all());
        traffic.sent(envelope, writtenBytes);
        if (growth != null) {
            growth.count(envelope, loop.nanoTime());
        }
        recorder.sent(envelope.id(), envelope.message());
        engine.observer().sent(envelope);
        if (engine.muting().isMuted(envelope.src())) {
            return;
        }
        if (!knows(envelope.dest())) {
            engine.undeliverable(envelope);
        } else if (interceptors.isEmpty() || !offerToInterceptors(envelope)) {
            carry(envelope, 0);
        }
    }

    private boolean offerToInterceptors(Envelope envelope) {
        long nowNanos = loop.nanoTime();
        if (nowNanos != instantNanos) {
            instantNanos = nowNanos;
            sentInInstant.clear();
        }
        int skip = sentInInstant.merge(new Route(envelope.src(), envelope.dest()), 1, Integer::sum) - 1;
        var departure = new Departure(envelope, nowNanos, skip);
        for (Interceptor interceptor : interceptors) {
            if (interceptor.intercept(departure)) {
                return true;
            }
        }
        return false;
    }

    /** Loses, delays or duplicates a message. The fault must come from {@link Departure#fault}. */
    public void apply(Departure departure, Act fault) {
        Envelope envelope = departure.envelope();
        var fate = (Effect.Fate) fault.effect();
        faults.log().struckMessage(fault, fate, departure.skip());
        recorder.befell(envelope.id(), fault);
        if (fate.delaysNanos().isEmpty()) {
            lose(envelope, fault);
        }
        for (long delayNanos : fate.delaysNanos()) {
            long waitedNanos = loop.nanoTime() - departure.timeNanos();
            carry(envelope, Math.max(0, delayNanos - waitedNanos));
        }
    }

    /** Delivers a copy of a message that has gone its way. The fault must come from {@link Departure#fault}. */
    public void repeat(Departure departure, Act duplication) {
        faults.log().struckMessage(duplication, (Effect.Fate) duplication.effect(), departure.skip());
        recorder.befell(departure.envelope().id(), duplication);
        carry(departure.envelope(), 0);
    }

    private void carry(Envelope envelope, long delayNanos) {
        boolean isOnItsWay = transport.carry(envelope, delayNanos + faults.delayNanos(envelope), delivery);
        if (!isOnItsWay) {
            var departure = new Departure(envelope, loop.nanoTime(), 0);
            apply(departure, departure.fault(Fault.LOSS, List.of()));
        }
    }

    private void deliver(Envelope envelope, long latencyNanos) {
        Mailbox mailbox = mailboxes.get(envelope.dest());
        if (mailbox == null) {
            return; // The receiver is a client that has closed since.
        }
        if (imitatesMaelstrom || latencyNanos == 0) {
            mailbox.put(envelope, latencyNanos);
        } else {
            loop.after(latencyNanos, () -> mailbox.put(envelope, 0));
        }
    }

    private boolean passes(Envelope envelope) {
        Act dropping = faults.dropping(envelope);
        if (dropping != null) {
            lose(envelope, dropping);
            return false;
        }
        traffic.arrived(envelope);
        return true;
    }

    private void lose(Envelope envelope, Act fault) {
        traffic.lost(envelope);
        recorder.lost(envelope.id(), fault);
    }

    /** Starts to measure the traffic of a period in which clients send nothing. */
    public TrafficGrowth measureGrowth(Duration quietPeriod) {
        growth = new TrafficGrowth(loop.nanoTime(), quietPeriod);
        return growth;
    }

    /** Returns how many messages each node and each store has handled so far, in the order of their ids. */
    public Map<String, Long> handled() {
        var counts = new TreeMap<String, Long>();
        queues.forEach((id, queue) -> counts.put(id, queue.handled()));
        return counts;
    }

    /** Returns how long a node or a store takes for each message. */
    public Duration serviceTime() {
        return serviceTime;
    }

    public Traffic traffic() {
        return traffic;
    }
}
