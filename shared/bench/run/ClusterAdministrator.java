package bench.run;

import bench.workload.Administrator;
import bench.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import node.Request;
import node.RpcError;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Fault;
import sim.fault.NodeChange;

/** Administers an engine's cluster on behalf of one client thread, whose client sends the requests. */
record ClusterAdministrator(Engine engine, ClientPool<?> pool, Client<?> client, Duration timeout)
        implements Administrator {
    @Override
    public <M extends Record & Request<R>, R extends Record> R request(String node, M request) {
        if (!engine.nodeIds().contains(node)) {
            throw new RpcError(RpcError.NODE_NOT_FOUND, "there is no node " + node);
        }
        return client.rpc(node, request, timeout);
    }

    @Override
    public <M extends Record & Request<R>, R extends Record> void send(String node, M request) {
        client.go(() -> {
            try {
                request(node, request);
            } catch (RpcError _) {
                // An error is a reply too.
            }
        });
    }

    @Override
    public void duplicateRequests(Duration period, Duration delay) {
        Network.Interceptor duplicator = departure -> {
            Envelope envelope = departure.envelope();
            if (envelope.involvesClient() || !envelope.message().body().has("msg_id")) {
                return false;
            }
            engine.network().apply(departure, departure.fault(Fault.DUPLICATION, List.of(0L, delay.toNanos())));
            return true;
        };
        engine.network().intercept(duplicator);
        engine.loop().after(period.toNanos(), () -> engine.network().remove(duplicator));
    }

    @Override
    public void sleep(Duration duration) {
        client.sleep(duration);
    }

    @Override
    public List<String> nodes() {
        return engine.nodeIds().stream().filter(id -> !engine.wasAdded(id)).toList();
    }

    @Override
    public void label(String node, String name, String value) {
        if (engine.nodeIds().contains(node)) { // A shrunk run may never add it.
            engine.labels().set(node, name, value);
        }
    }

    @Override
    public void add(String node) {
        change(NodeChange.Kind.ADD, node);
    }

    @Override
    public void retire(String node) {
        change(NodeChange.Kind.RETIRE, node);
    }

    @Override
    public void wipe(String node) {
        change(NodeChange.Kind.WIPE, node);
    }

    private void change(NodeChange.Kind kind, String node) {
        engine.change(new NodeChange(kind, node)).forEach(pool::restart);
    }

    @Override
    public void moveClients(String from, String to) {
        if (engine.currentNodeIds().contains(to)) {
            pool.moveClients(from, to);
        }
    }

    @Override
    public Map<String, byte[]> files(String node) {
        return engine.server(node).files();
    }
}
