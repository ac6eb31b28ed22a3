package sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import sim.engine.Departure;
import sim.engine.Network;
import sim.fault.Fault;

/** The messages that {@link ClusterNetwork#hold} keeps from their receivers. */
public final class HeldMessages {
    private final Cluster<?> cluster;
    private final Network network;
    private final List<Departure> held = new ArrayList<>();
    private final MessageRule rule;

    HeldMessages(Cluster<?> cluster, Network network, Function<Consumer<Departure>, MessageRule> addRule) {
        this.cluster = cluster;
        this.network = network;
        this.rule = addRule.apply(held::add);
    }

    /** Returns the messages that are held now, in the order in which they were sent. */
    public List<SentMessage> messages() {
        return held.stream().map(HeldMessages::view).toList();
    }

    /** Stops holding, and sends all held messages on. As always, they may arrive in any order. */
    public void release() {
        rule.cancel();
        release(_ -> true);
    }

    /** Sends some of the held messages on, and keeps holding the others and later ones. */
    public void release(Predicate<SentMessage> which) {
        takeOut(which, departure -> {
            long delayNanos = cluster.elapsed().toNanos() - departure.timeNanos();
            network.apply(departure, departure.fault(Fault.REORDERING, List.of(delayNanos)));
        });
    }

    /** Stops holding, and drops all held messages. */
    public void drop() {
        rule.cancel();
        takeOut(_ -> true, departure -> network.apply(departure, departure.fault(Fault.LOSS, List.of())));
    }

    private void takeOut(Predicate<SentMessage> which, Consumer<Departure> action) {
        List<Departure> chosen =
                held.stream().filter(departure -> which.test(view(departure))).toList();
        held.removeAll(chosen);
        cluster.execute(() -> chosen.forEach(action));
    }

    private static SentMessage view(Departure departure) {
        return new SentMessage(departure.envelope().message());
    }
}
