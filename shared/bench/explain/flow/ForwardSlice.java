package bench.explain.flow;

import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Everywhere that a value went after a client wrote it: the messages that carried it and the cells that held it. */
final class ForwardSlice {
    /** A period in which a cell held the value. It ends with a write that removes the value, or with a crash. */
    record Holding(Write gain, Optional<Write> removal, Optional<Integer> crash) {
        Cell cell() {
            return gain.cell();
        }

        int end() {
            return crash.or(() -> removal.map(Write::time)).orElse(Integer.MAX_VALUE);
        }

        boolean includes(int time) {
            return gain.time() < time && time < end();
        }
    }

    private final Value value;
    private final TracedMessage origin;
    private final List<TracedMessage> carriers;
    private final List<Holding> holdings = new ArrayList<>();

    /** Follows {@code value} from the client's request {@code origin}. */
    ForwardSlice(Memory memory, Value value, TracedMessage origin) {
        this.value = value;
        this.origin = origin;
        BitSet future = memory.graph().future(origin.sent());
        this.carriers = memory.graph().messages().stream()
                .filter(message -> message.isBetweenServers() && future.get(message.sent()))
                .filter(message -> !memory.isQuery(message) && value.countIn(message) > 0)
                .toList();
        for (Write write : memory.writes()) {
            if (future.get(write.time()) && isIn(write.cell(), write.after()) && !isIn(write.cell(), write.before())) {
                Optional<Write> removal = memory.writesTo(write.cell()).stream()
                        .filter(later -> later.time() > write.time() && !isIn(later.cell(), later.after()))
                        .findFirst();
                int end = removal.map(Write::time).orElse(Integer.MAX_VALUE);
                Optional<Integer> crash = memory.crash(write.cell().owner(), write.time(), end);
                holdings.add(new Holding(write, crash.isPresent() ? Optional.empty() : removal, crash));
            }
        }
    }

    Value value() {
        return value;
    }

    TracedMessage origin() {
        return origin;
    }

    boolean isIn(Cell cell, JsonNode content) {
        return value.countIn(cell, content) > 0;
    }

    /** Returns the messages between servers that contained the value, in the order in which they were sent. */
    List<TracedMessage> carriers() {
        return carriers;
    }

    List<TracedMessage> carriersTo(String endpoint) {
        return carriers.stream()
                .filter(message -> message.dest().equals(endpoint))
                .toList();
    }

    /** Returns the arrivals of the value at an endpoint, from the client or from a server, in order. */
    List<TracedTask> arrivalsAt(String endpoint) {
        return Stream.concat(Stream.of(origin), carriers.stream())
                .filter(message -> message.dest().equals(endpoint))
                .flatMap(message -> message.deliveries().stream())
                .sorted(Comparator.comparing(TracedTask::start))
                .toList();
    }

    /** Returns the holdings in the order in which they began. */
    List<Holding> holdings() {
        return holdings;
    }

    /** Returns the holdings in the cells that {@code filter} accepts and that began before {@code time}. */
    List<Holding> holdings(Predicate<Cell> filter, int time) {
        return holdings.stream()
                .filter(holding -> filter.test(holding.cell()) && holding.gain().time() < time)
                .toList();
    }
}
