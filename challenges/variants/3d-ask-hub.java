///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES parts/BroadcastNode.java
//MAIN AskHubNode

// idea: Pull from a hub on each read
// source: polling in the place of pushing
// passes: 3d
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Notice;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * Each node tells a hub at once what its clients tell it, and asks it for the rest when a client reads, unless it has
 * asked just before. A value is there for all as soon as the hub has it, one hop after its broadcast, and who is not
 * read gets no messages.
 *
 * <p>It costs what 3d-hardened.java costs, and is faster by the official measure, which counts from the broadcast to
 * the last read that misses the value. The price is in no limit: a read waits for the way to the hub and back. Where
 * the hub is cut off it waits for PATIENCE in vain and shows what is here, and no other node takes the hub's place.
 */
final class AskHubNode extends BroadcastNode {
    /** How old the hub's news may be that a client reads, for the sake of few messages. */
    private static final Duration FRESH = Duration.ofMillis(150);

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** What the hub lacks, and how many of its values the asker has. */
    record Exchange(List<JsonNode> news, int heard) implements Notice, Request<ExchangeOk> {}

    record ExchangeOk(List<JsonNode> news) {}

    private final List<JsonNode> unconfirmed = new ArrayList<>();
    private int heard;
    private boolean fresh;

    AskHubNode() {
        on(Exchange.class, m -> {
            seen.addAll(m.news());
            return new ExchangeOk(seen.stream().skip(m.heard()).toList());
        });
    }

    private String hub() {
        return nodes().getFirst();
    }

    @Override
    void spread(JsonNode message, String source) {
        if (hub().equals(id())) return;
        send(hub(), new Exchange(List.of(message), 0));
        unconfirmed.add(message);
        after(PATIENCE, () -> {
            if (unconfirmed.contains(message)) retry(this::exchange); // nobody has read here since
        });
    }

    @Override
    void prepareToRead() {
        if (fresh || hub().equals(id())) return;
        try {
            exchange();
        } catch (RpcError e) {
            log("may lack what is new: " + e.getMessage());
        }
    }

    /** Afterwards the hub has all that was here before, and the other way round. */
    private ExchangeOk exchange() {
        var told = List.copyOf(unconfirmed);
        int had = heard;
        var answer = rpc(hub(), new Exchange(told, had), PATIENCE);
        unconfirmed.removeAll(told);
        seen.addAll(answer.news());
        heard = Math.max(heard, had + answer.news().size());
        fresh = true;
        after(FRESH, () -> fresh = false);
        return answer;
    }

    void main() {
        serve();
    }
}
