package sim.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import node.Json;
import node.Message;
import node.Node;
import tools.jackson.databind.node.ObjectNode;

/** The clients of a run. A client is a {@link Node} whose id begins with {@code c}. */
public final class Clients {
    /** How long Maelstrom waits for the reply to {@code init}. */
    public static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);

    private final Engine engine;
    private final boolean countFromOne;
    private final Map<String, ClientHost> open = new HashMap<>();
    private final Set<String> closed = new HashSet<>();
    private final Set<String> disconnected = new HashSet<>();
    private final UnansweredRequests unanswered;
    private boolean noticesCrashes;

    Clients(Engine engine, boolean countFromOne) {
        this.engine = engine;
        this.countFromOne = countFromOne;
        this.unanswered = new UnansweredRequests(() -> engine.loop().nanoTime());
    }

    /** Puts a client on the network, and initialises it as a cluster of one. */
    public <C extends Node> C open(String id, C client) {
        var host = new ClientHost(engine, id, client, engine.newEnvironment(id));
        if (countFromOne) {
            client.start(host, 1);
        } else {
            client.start(host);
        }
        ObjectNode init = Json.MAPPER.createObjectNode().put("type", "init").put("node_id", id);
        init.putArray("node_ids").add(id);
        client.receive(new Message(id, id, init));
        open.put(id, host);
        engine.network().attach(id, host);
        return client;
    }

    /** Takes a client off the network, and ends its tasks. */
    public void close(String id) {
        engine.network().detach(id);
        closed.add(id);
        open.remove(id).stop();
    }

    /**
     * Sends {@code init} to a node from a new client, and awaits the reply.
     *
     * @throws node.RpcError if the node refuses, or does not reply in time
     */
    public void initialise(String node, String clientId) {
        Node client = open(clientId, new Node() {});
        try {
            client.rpc(node, new Node.Init(node, engine.nodeIdsAtFirstStart(node)), INIT_TIMEOUT);
        } finally {
            close(clientId);
        }
    }

    public boolean wasClosed(String id) {
        return closed.contains(id);
    }

    /** Whether the latest request of {@code client} went to {@code server} and has had no reply. */
    public boolean isWaitingFor(String client, String server) {
        return awaitedRequest(client, server).isPresent();
    }

    /** Returns the latest request of {@code client}, if that went to {@code server} and has had no reply. */
    public Optional<UnansweredRequests.Id> awaitedRequest(String client, String server) {
        return Optional.ofNullable(open.get(client))
                .flatMap(host -> host.openRequestTo(server))
                .map(msgId -> new UnansweredRequests.Id(client, msgId));
    }

    public UnansweredRequests unanswered() {
        return unanswered;
    }

    /** Returns the requests whose types {@link #takeRequestTypes} would return. */
    public List<ClientRequest> recentRequests(String client) {
        return open.get(client).recentRequests();
    }

    /** Returns the type of each request that {@code client} has sent since the last call of this method. */
    public List<String> takeRequestTypes(String client) {
        return open.get(client).takeRequestTypes();
    }

    /** From now on, the crash of a simulated node breaks its clients' connections, as the crash of a process does. */
    public void noticeCrashes() {
        noticesCrashes = true;
    }

    void crashed(String server) {
        if (noticesCrashes) {
            open.forEach((id, client) -> {
                boolean wasConnected = client.disconnectAll(server);
                if (wasConnected) {
                    disconnected.add(id);
                }
            });
        }
    }

    /** Tells the clients that are waiting for {@code server} that their connection is broken. */
    public void disconnectAllFrom(String server) {
        List<String> waiting =
                open.keySet().stream().filter(id -> isWaitingFor(id, server)).toList();
        waiting.forEach(client -> disconnect(client, server));
    }

    public void disconnect(String client, String server) {
        disconnected.add(client);
        open.get(client).disconnect(server);
    }

    /** Such a client gave up early, so a node that still replies to it is not late. */
    public boolean wasDisconnected(String client) {
        return disconnected.contains(client);
    }
}
