package sim.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import sim.service.Services;

/** How many messages were sent, by whom. Lost ones count: they were paid for. */
public final class Traffic {
    /** What one member of the network did. */
    private static final class Share {
        private long sent;
        private long betweenServers; // sent or got
        private final boolean isService;

        private Share(String id) {
            isService = Services.IDS.contains(id);
        }
    }

    private final Map<String, Share> shares = new HashMap<>();
    private final Map<String, Long> serversByType = new HashMap<>();
    private final ErrorReplies errors = new ErrorReplies();
    private long all;
    private long servers;
    private long serverBytes;
    private long services;
    private long peers;
    private long lost;
    private boolean anyArrived;

    void sent(Envelope envelope, OptionalInt writtenBytes) {
        all++;
        var sender = share(envelope.src());
        sender.sent++;
        if (envelope.involvesClient()) return;
        servers++;
        serverBytes += writtenBytes.isPresent() ? writtenBytes.getAsInt() : WireSize.of(envelope.message());
        String type = envelope.message().type();
        serversByType.merge(type, 1L, Long::sum);
        if (type.equals("error")) {
            errors.sent(envelope.message());
        }
        sender.betweenServers++;
        var receiver = share(envelope.dest());
        receiver.betweenServers++;
        if (sender.isService || receiver.isService) {
            services++;
        } else if (sender != receiver) {
            peers++;
        }
    }

    private Share share(String id) {
        return shares.computeIfAbsent(id, Share::new);
    }

    void lost(Envelope envelope) {
        if (!envelope.involvesClient()) lost++;
    }

    void arrived(Envelope envelope) {
        if (!anyArrived) anyArrived = !envelope.involvesClient();
    }

    /** Every message. */
    public long all() {
        return all;
    }

    /** Messages that {@code sender} sent. */
    long of(String sender) {
        return share(sender).sent;
    }

    /** Messages with no client at either end; a service counts as a server. */
    public long servers() {
        return servers;
    }

    /** Returns the total size of the {@link #servers} messages. */
    public long serverBytes() {
        return serverBytes;
    }

    /** Returns the {@link #servers} messages by type. */
    public Map<String, Long> serversByType() {
        return Map.copyOf(serversByType);
    }

    /** Of {@link #servers} those that one of {@code nodes} sent or was sent: the one that has most. */
    public long busiest(List<String> nodes) {
        return nodes.stream()
                .mapToLong(node -> share(node).betweenServers)
                .max()
                .orElse(0);
    }

    /** Returns how many messages of this type servers have sent each other. */
    public long betweenServers(String type) {
        return serversByType.getOrDefault(type, 0L);
    }

    public ErrorReplies errors() {
        return errors;
    }

    /** Those between a node and a service. */
    public long services() {
        return services;
    }

    /** Returns how many messages went from one node to another. */
    public long peers() {
        return peers;
    }

    /** Messages with no client at either end that were lost, to whatever fault; a copy counts as one more. */
    public long lost() {
        return lost;
    }

    /** Whether messages between servers were lost, and none arrived. */
    public boolean neverArrived() {
        return lost > 0 && !anyArrived;
    }
}
