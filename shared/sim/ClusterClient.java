package sim;

import java.time.Duration;
import node.Node;
import node.Notice;
import node.Request;

/** A client of a {@link Cluster} that talks to one server. It may have any number of requests open. */
public final class ClusterClient {
    /** The timeout of most of Maelstrom's clients. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final Cluster<?> cluster;
    private final Node client;
    private final String server;

    ClusterClient(Cluster<?> cluster, Node client, String server) {
        this.cluster = cluster;
        this.client = client;
        this.server = server;
    }

    /** Returns the client's id on the network, such as {@code c3}. */
    public String id() {
        return client.id();
    }

    /**
     * Sends a request, and runs the cluster until the reply arrives.
     *
     * @throws node.RpcError if the server replies with an error, or does not reply within five seconds
     */
    public <M extends Record & Request<R>, R extends Record> R call(M request) {
        return call(request, DEFAULT_TIMEOUT);
    }

    /** As {@link #call(Record)}, with another timeout. */
    public <M extends Record & Request<R>, R extends Record> R call(M request, Duration timeout) {
        return send(request, timeout).await();
    }

    /** Sends a request without letting time pass. The client waits five seconds for the reply. */
    public <M extends Record & Request<R>, R extends Record> PendingReply<R> send(M request) {
        return send(request, DEFAULT_TIMEOUT);
    }

    /** As {@link #send(Record)}, with another timeout. */
    public <M extends Record & Request<R>, R extends Record> PendingReply<R> send(M request, Duration timeout) {
        var reply = new PendingReply<R>(cluster, timeout);
        cluster.execute(() -> client.go(() -> reply.completeWith(() -> client.rpc(server, request, timeout))));
        return reply;
    }

    /** Sends a message that has no reply, without letting time pass. */
    public <M extends Record & Notice> void sendNotice(M notice) {
        cluster.execute(() -> client.send(server, notice));
    }
}
