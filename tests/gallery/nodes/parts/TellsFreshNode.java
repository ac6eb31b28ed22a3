import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Now and then it tells its peers what clients have told it since. */
abstract class TellsFreshNode extends Node implements BroadcastMessages {
    record Tell(JsonNode value) implements Request<TellOk> {}

    record TellOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    final Set<JsonNode> fresh = new LinkedHashSet<>();

    TellsFreshNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            fresh.add(m.message());
            return new BroadcastOk();
        });
        on(Tell.class, m -> {
            seen.add(m.value());
            return new TellOk();
        });
        every(Duration.ofMillis(500), this::tellFresh);
    }

    abstract void tellFresh();
}
