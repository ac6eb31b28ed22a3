package bench.explain.flow;

import bench.explain.flow.Memory.Write;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Phrases that the analyses of this package share. */
record Words(EventGraph graph) {
    /** The most characters of a node's data that one phrase quotes. */
    private static final int WIDTH = 40;

    /** Returns {@code at 4.1 ms}. */
    String at(int event) {
        return graph.nanos(event) < 0 ? "during start-up" : "at " + Phrases.time(graph.nanos(event));
    }

    /** Returns what the node was doing: {@code while handling `gossip` from n1}, {@code in a background task}. */
    String during(int event) {
        Optional<TracedTask> task = graph.taskOf(event);
        Optional<String> handling = task.flatMap(TracedTask::message).map(cause -> "while handling " + request(cause));
        return handling.orElse(task.isPresent() ? "in a background task" : at(event));
    }

    /** Returns {@code n0 changed `sum` from 10 to 20 in a background task}. */
    String write(Write write) {
        String change = " from " + content(changedPart(write.before(), write.after())) + " to "
                + content(changedPart(write.after(), write.before()));
        return write.node() + " changed " + write.cell() + change + " " + during(write.event());
    }

    /** Leaves out the fields that two long objects have in common, so that the difference is not cut off. */
    private static JsonNode changedPart(JsonNode value, JsonNode other) {
        if (!(value instanceof ObjectNode object) || Phrases.value(value).length() <= WIDTH) {
            return value;
        }
        ObjectNode part = object.deepCopy();
        part.properties().removeIf(field -> field.getValue().equals(other.get(field.getKey())));
        return part.isEmpty() ? value : part;
    }

    /** Returns {@code c1's `read`} or {@code `gossip` from n1}. For a reply to a client, it names the request. */
    static String request(TracedMessage message) {
        TracedMessage named =
                Endpoints.isClient(message.dest()) ? message.request().orElse(message) : message;
        String type = quote(named.type());
        return Endpoints.isClient(named.src()) ? named.src() + "'s " + type : type + " from " + named.src();
    }

    /** Returns {@code n0 replied `[1 2]` to c1's `read`}. */
    static String reply(TracedMessage reply) {
        return reply.src() + " replied " + quote(Phrases.reply(reply.body())) + " to " + request(reply);
    }

    static String quote(String text) {
        return "`" + Phrases.abbreviate(text, WIDTH) + "`";
    }

    static String content(JsonNode content) {
        return content.isMissingNode() ? "nothing" : Phrases.abbreviate(Phrases.value(content), WIDTH);
    }

    static String times(int count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    /** Returns a list of the distinct items, of which at most three are named. */
    static String some(Stream<?> items) {
        List<String> all = items.map(Object::toString).distinct().toList();
        return Phrases.list(all.size() <= 3 ? all : List.of(all.get(0), all.get(1), (all.size() - 2) + " others"));
    }
}
