package broker.membership;

import broker.api.FatalException;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks each seed for its cluster's id, and replies to the same request from other brokers. A broker without data takes
 * the id from its seeds, and from no other broker that happens to contact it.
 */
final class Seeds {
    /** Between two requests to a seed that has not replied. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    static final String REPLY = "broker/cluster_ok";

    private static final Logger LOG = LoggerFactory.getLogger(Seeds.class);
    private static final String REQUEST = "broker/cluster";
    private static final Pattern CLUSTER_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final Set<String> addresses;
    private final Transport transport;
    private final Consumer<String> onChosen;
    private final Consumer<FatalException> onFatal;

    /** The cluster id of each seed that has replied, by address. */
    private final Map<String, String> replies = new TreeMap<>();

    private String clusterId; // null until it is chosen
    private boolean hasFailed;

    /** @param onChosen called once, with the id of this broker's cluster */
    Seeds(List<String> addresses, Transport transport, Consumer<String> onChosen, Consumer<FatalException> onFatal) {
        this.addresses = Set.copyOf(addresses);
        this.transport = transport;
        this.onChosen = onChosen;
        this.onFatal = onFatal;
    }

    synchronized void choose(String id) {
        clusterId = id;
        onChosen.accept(id);
    }

    /** Call this once per {@link #INTERVAL}. A seed that has let one pass may be down, so the others decide. */
    void ask() {
        chooseFromReplies();
        for (String seed : addresses) {
            if (!hasReplied(seed)) {
                // The reply repeats the correlation id. Its sender would not match a seed that is given by host name.
                send(seed, Message.withData("").qualifier(REQUEST).correlationId(seed));
            }
        }
    }

    private synchronized boolean hasReplied(String seed) {
        return replies.containsKey(seed);
    }

    synchronized void receive(Message message) {
        String seed = message.correlationId();
        if (seed == null || !(message.data() instanceof String id)) {
            return;
        }
        if (REQUEST.equals(message.qualifier()) && clusterId != null) {
            send(message.sender(), Message.withData(clusterId).qualifier(REPLY).correlationId(seed));
        } else if (REPLY.equals(message.qualifier()) && CLUSTER_ID.matcher(id).matches()) {
            onReply(seed, id);
        }
    }

    private void onReply(String seed, String id) {
        if (!addresses.contains(seed) || hasReplied(seed)) {
            return;
        }
        replies.put(seed, id);
        if (clusterId != null && !clusterId.equals(id)) {
            LOG.error(
                    "The seed {} belongs to another cluster: {}, not {}. This broker ignores it, and stays in its own"
                            + " cluster. Check --seeds and --data-dir.",
                    seed,
                    id,
                    clusterId);
        }
        if (replies.size() == addresses.size()) {
            chooseFromReplies();
        }
    }

    private synchronized void chooseFromReplies() {
        if (clusterId != null || hasFailed || replies.isEmpty()) {
            return;
        }
        List<String> ids = replies.values().stream().distinct().toList();
        if (ids.size() == 1) {
            try {
                choose(ids.getFirst());
            } catch (RuntimeException e) {
                onFatal.accept(new FatalException("Cannot start to gossip: " + e, e));
            }
            return;
        }
        List<String> findings = replies.entrySet().stream()
                .map(reply -> reply.getKey() + " is in " + reply.getValue())
                .toList();
        hasFailed = true;
        onFatal.accept(new FatalException("The seeds belong to different clusters: " + String.join(", ", findings)
                + ". Give --seeds only brokers of the cluster to join, and leave out those of another cluster."));
    }

    /** A failed send is like a lost datagram: the request is repeated. */
    private void send(String to, Message.Builder message) {
        transport
                .send(to, message.sender(transport.address()).build())
                .onErrorComplete()
                .subscribe();
    }
}
