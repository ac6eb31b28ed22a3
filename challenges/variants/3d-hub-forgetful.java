///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/BroadcastNode.java
//MAIN HubNode

// idea: Star with batching, without retries
// source: a sketch of 3d.java
// run: 3d
// caught for: lost
// told: value \d+ was acknowledged to .*, but is missing from the last read
// seeds: 3

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Notice;
import tools.jackson.databind.JsonNode;

/**
 * The skeleton of 3d.java: a leaf tells the hub each value at once, and the hub tells everybody what is new, every 330 ms.
 * That is 48 messages a second up and 73 down, 1.2 an operation, and most of what can be saved.
 *
 * <p>What it lacks is everything else: the first run of 3d is passed with ease, and the second, with partitions, shows that a
 * message that is sent once arrives at most once. 3d.java adds acknowledgements and retries.
 */
final class HubNode extends BroadcastNode {
    record Up(JsonNode message) implements Notice {}

    record Down(List<JsonNode> messages) implements Notice {}

    private static final Duration PERIOD = Duration.ofMillis(330);

    private List<JsonNode> news = new ArrayList<>();

    HubNode() {
        on(Up.class, (m, from) -> {
            hear(m.message(), from);
        });
        on(Down.class, m -> {
            seen.addAll(m.messages());
        });
        every(PERIOD, () -> {
            if (news.isEmpty()) return;
            for (var peer : peers()) send(peer, new Down(news));
            news = new ArrayList<>();
        });
    }

    @Override
    void spread(JsonNode message, String source) {
        var hub = nodes().getFirst();
        if (id().equals(hub)) news.add(message);
        else send(hub, new Up(message));
    }

    void main() {
        serve();
    }
}
