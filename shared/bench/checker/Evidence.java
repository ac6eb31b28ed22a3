package bench.checker;

import bench.history.Op;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an anomaly rests on, as data: the case that its text tells.
 *
 * @param lines of the history, by {@link Op#index()}, in the order in which the text names them; each stands for its operation
 * @param context the invocations of the other operations that together with {@code lines} fit no order, in time order
 * @param key the register, list or log concerned; null where there is none, or more than one
 * @param value the message, element or id concerned; null where there is none
 * @param cycle if the first lines are transactions in a cycle, the kind of dependency from each to the next: ww, wr,
 *     rw, process or realtime; otherwise empty
 */
public record Evidence(List<Integer> lines, List<Integer> context, Object key, Object value, List<String> cycle) {
    /** Of what the history does not show. */
    public static final Evidence NONE = new Evidence(List.of(), List.of(), null, null);

    /** Evidence without a cycle. */
    public Evidence(List<Integer> lines, List<Integer> context, Object key, Object value) {
        this(lines, context, key, value, List.of());
    }

    public static Evidence of(Op<?>... lines) {
        return new Evidence(Stream.of(lines).map(Op::index).toList(), List.of(), null, null);
    }

    public Evidence in(List<Integer> context) {
        return new Evidence(lines, context, key, value, cycle);
    }

    /** Returns {@code lines}, and then {@code context}. */
    public List<Integer> allLines() {
        return Stream.concat(lines.stream(), context.stream()).toList();
    }

    public Evidence ofKey(Object key) {
        return new Evidence(lines, context, key, value, cycle);
    }

    public Evidence ofValue(Object value) {
        return new Evidence(lines, context, key, value, cycle);
    }

    public Evidence ofCycle(List<String> dependencies) {
        return new Evidence(lines, context, key, value, dependencies);
    }
}
