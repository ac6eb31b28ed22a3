package bench.explain.flow;

import bench.explain.graph.TracedMessage;
import java.util.List;

/** What the checker's evidence says about single values, in terms that are the same for every workload. */
sealed interface Witness {
    /** A value, and the request in which a client wrote it. */
    record Written(Value value, TracedMessage request) {}

    /** The reply should have reflected the value, and did not. */
    record Missing(Written written, TracedMessage reply) implements Witness {}

    /** The reply reflects the value more than once. */
    record Repeated(Written written, TracedMessage reply) implements Witness {}

    /** The reply reflects a value whose write failed, had not finished, or was meant for another key. */
    record Leaked(Written written, TracedMessage reply) implements Witness {}

    /** The reply shows a value that its transaction went on to replace with {@code last}. */
    record Intermediate(Written seen, Missing last) implements Witness {}

    /** Each of two replies lacks a value that the other one has. */
    record Diverged(Missing first, Missing second) implements Witness {}

    /** Two replies gave out something that must be unique, such as {@code id 4} or {@code offset 0}. */
    record Collision(String what, TracedMessage first, TracedMessage second) implements Witness {}

    /** The writes of two operations took effect in no consistent order. */
    record Unordered(List<Written> first, List<Written> second) implements Witness {}

    /** A counter's total is wrong, and the amounts do not show which add is to blame. */
    record WrongSum(TracedMessage reply) implements Witness {}

    /**
     * The replies are wrong in a way that no single value's path explains.
     *
     * @param observation a sentence that says how, or an empty string if the anomaly says it all
     */
    record Miscomputed(String observation, List<TracedMessage> replies) implements Witness {}
}
