package bench.checker.linearizable;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Request;

/** The specification and the messages of the workload {@code kv}. Each key starts as the empty string. */
public final class KvStore implements StateMachine<String, KvStore.Command> {
    public sealed interface Command {
        String key();
    }

    public record Get(String key) implements Command, Request<GetOk> {}

    public record GetOk(String value) {}

    public record Put(String key, String value) implements Command, Request<PutOk> {}

    public record PutOk() {}

    public record Append(String key, String value) implements Command, Request<AppendOk> {}

    public record AppendOk() {}

    @Override
    public String initial() {
        return "";
    }

    @Override
    public Step<String> step(String value, Command request) {
        return switch (request) {
            case Get _ -> Step.of(value, new GetOk(value));
            case Put put -> Step.of(put.value(), new PutOk());
            case Append append -> Step.of(value + append.value(), new AppendOk());
        };
    }

    @Override
    public Object key(Command request) {
        return request.key();
    }

    @Override
    public boolean isReadOnly(Command request) {
        return request instanceof Get;
    }

    /** If no get contains a write's value, then no get came between that write and the next put. */
    @Override
    public boolean canIgnore(Command request, List<Object> replies) {
        return switch (request) {
            case Get _ -> true;
            case Put put -> valuesRead(replies).noneMatch(read -> read.startsWith(put.value()));
            case Append append -> valuesRead(replies).noneMatch(read -> read.contains(append.value()));
        };
    }

    /** Values that no get's result starts with are all alike: no get fits until the next put. */
    @Override
    public UnaryOperator<String> mergeStates(List<Object> replies) {
        NavigableSet<String> reads = valuesRead(replies).collect(Collectors.toCollection(TreeSet::new));
        String unread = valueThatStartsNone(reads);
        return value -> !value.startsWith(unread) && startsAny(value, reads) ? value : unread;
    }

    private static String valueThatStartsNone(NavigableSet<String> reads) {
        String value = "?";
        while (startsAny(value, reads)) {
            value += value;
        }
        return value;
    }

    private static boolean startsAny(String prefix, NavigableSet<String> reads) {
        String next = reads.ceiling(prefix);
        return next != null && next.startsWith(prefix);
    }

    private static Stream<String> valuesRead(List<Object> replies) {
        return replies.stream().filter(GetOk.class::isInstance).map(reply -> ((GetOk) reply).value());
    }
}
