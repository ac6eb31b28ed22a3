package sim.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Aim;
import sim.fault.Chance;

/**
 * Delivers old messages again, just after their receiver has changed a label, marked a moment or served a client.
 * It repeats one message of each type, drawn from the whole run, so rare types come back as often as heartbeats.
 */
final class OldMessages implements Network.Interceptor {
    private static final int KEPT_PER_TYPE = 16;

    /** Between two repetitions for the same node and the same reason. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    private record Occasion(String node, String reason) {}

    /** An even sample of the messages of one type to one node, by reservoir sampling. */
    private final class Sample {
        private final List<Departure> kept = new ArrayList<>();
        private int seen;

        void offer(Departure departure) {
            seen++;
            int place = random.nextInt(seen);
            if (kept.size() < KEPT_PER_TYPE) {
                kept.add(departure);
            } else if (place < KEPT_PER_TYPE) {
                kept.set(place, departure);
            }
        }
    }

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;
    private final Map<String, Map<String, Sample>> samplesByReceiver = new HashMap<>();
    private final Map<Occasion, Long> readyNanos = new HashMap<>();

    OldMessages(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("old messages", engine.loop()::nanoTime);
        engine.labels().onChange((node, label) -> repeat(new Occasion(node, label)));
        engine.hints().onMoment((aim, node) -> {
            if (aim == Aim.MARK) {
                repeat(new Occasion(node, "a mark"));
            }
        });
    }

    /** Only watches, and takes over no message. A node without hints shows a new role by sending a rare message. */
    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (AimedFaults.isSuccessForClient(envelope, engine)) {
            repeat(new Occasion(envelope.src(), "a reply"));
        } else if (!envelope.involvesClient()) {
            samplesOf(envelope.dest())
                    .computeIfAbsent(envelope.message().type(), _ -> new Sample())
                    .offer(departure);
            if (!envelope.message().body().has("in_reply_to") && AimedFaults.isRare(envelope, engine)) {
                repeat(new Occasion(envelope.src(), "a rare message"));
            }
        }
        return false;
    }

    private Map<String, Sample> samplesOf(String receiver) {
        return samplesByReceiver.computeIfAbsent(receiver, _ -> new TreeMap<>());
    }

    private void repeat(Occasion occasion) {
        long nowNanos = engine.loop().nanoTime();
        if (context.isOver() || nowNanos < readyNanos.getOrDefault(occasion, 0L)) {
            return;
        }
        readyNanos.put(occasion, nowNanos + PAUSE.toNanos());
        for (Sample sample : samplesOf(occasion.node()).values()) {
            context.repeat(Chance.oneOf(sample.kept, random));
        }
    }
}
