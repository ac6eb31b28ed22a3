package bench.explain.flow;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.trace.Event;
import java.util.List;
import java.util.stream.Stream;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Phrases that the analyses of this package share. */
final class Words {
    /** The most characters of a node's data that one phrase quotes. */
    static final int WIDTH = 40;

    private final EventGraph graph;

    Words(EventGraph graph) {
        this.graph = graph;
    }

    /** Returns {@code at 4.1 ms}. */
    String at(int event) {
        return graph.nanos(event) < 0 ? "during start-up" : "at " + Phrases.time(graph.nanos(event));
    }

    /** Returns what the node was doing: {@code while handling `gossip` from n1}, {@code in a background task}. */
    String during(int event) {
        return graph.taskOf(event)
                .map(task -> task.message()
                        .map(message -> "while handling " + request(message))
                        .orElse("in a background task"))
                .orElseGet(() -> at(event));
    }

    /** Returns how a task ended: {@code ended with a timeout}, {@code threw NullPointerException}. */
    String threw(int event) {
        Event.Threw threw = (Event.Threw) graph.event(event);
        return threw.errorCode()
                .map(code -> code == RpcError.TIMEOUT ? "ended with a timeout" : "ended with error " + code)
                .orElse("threw " + threw.type().substring(threw.type().lastIndexOf('.') + 1));
    }

    /** Returns {@code c1's `read`} or {@code `gossip` from n1}. */
    static String request(TracedMessage message) {
        return Endpoints.isClient(message.src())
                ? message.src() + "'s " + type(message)
                : type(message) + " from " + message.src();
    }

    /** Returns the request that a reply to a client answers: {@code c1's `read`}. */
    static String requestOf(TracedMessage reply) {
        return reply.request().map(Words::request).orElse(reply.dest() + "'s request");
    }

    /** Returns {@code changed `sum` from 10 to 20} or {@code set `sum` to 10}. */
    static String change(Write write) {
        if (write.before().isMissingNode()) {
            return "set " + write.cell() + " to " + content(write.after());
        }
        return "changed " + write.cell() + " from " + content(write.before()) + " to " + content(write.after());
    }

    static String type(TracedMessage message) {
        return "`" + Phrases.abbreviate(message.type(), WIDTH) + "`";
    }

    static String content(JsonNode content) {
        return content.isMissingNode() ? "nothing" : Phrases.abbreviate(Phrases.value(content), WIDTH);
    }

    /** Returns a reply's payload, or its type or error code if it has none. */
    static String reply(TracedMessage reply) {
        if (reply.isError()) {
            return "error " + reply.body().path("code");
        }
        return "`" + Phrases.abbreviate(Phrases.reply(reply.body()), WIDTH) + "`";
    }

    static String times(int count) {
        return switch (count) {
            case 1 -> "once";
            case 2 -> "twice";
            default -> count + " times";
        };
    }

    /** Returns a list of the distinct items, of which at most three are named. */
    static String some(Stream<?> items) {
        List<String> all = items.map(Object::toString).distinct().toList();
        if (all.size() <= 3) {
            return Phrases.list(all);
        }
        return all.get(0) + ", " + all.get(1) + " and " + (all.size() - 2) + " others";
    }
}
