package bench.explain.graph;

import java.util.List;
import java.util.stream.Stream;

/** Names messages and tasks, and quotes a node's data, within a sentence. */
public final class Words {
    /** The most characters of a node's data that one phrase quotes. */
    public static final int WIDTH = 60;

    private Words() {}

    /** Returns {@code c1's `read`}. */
    public static String name(TracedMessage message) {
        return message.src() + "'s " + quote(message.type());
    }

    /** Returns {@code n0's handler for c3's `add`}. */
    public static String name(TracedTask task) {
        var handler = task.message().map(message -> "handler for " + name(message));
        return task.node() + "'s " + handler.orElse("background task");
    }

    /** Returns {@code n0 replied `[1 2]` to c1's `read`}. */
    public static String reply(TracedMessage reply) {
        return reply.src() + " replied " + quote(Bodies.reply(reply.body())) + " to "
                + name(reply.request().orElse(reply));
    }

    public static String quote(String text) {
        return "`" + oneLine(text, WIDTH) + "`";
    }

    /** Makes text that a node wrote fit into a sentence. */
    public static String oneLine(String text, int width) {
        return Phrases.abbreviate(text.replaceAll("[\\p{Cc}\\s]+", " ").strip(), width);
    }

    public static String times(int count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    /** Returns a list of the distinct items, of which at most three are named. */
    public static String some(Stream<?> items) {
        List<String> all = items.map(Object::toString).distinct().toList();
        return Phrases.list(all.size() <= 3 ? all : List.of(all.get(0), all.get(1), (all.size() - 2) + " others"));
    }
}
