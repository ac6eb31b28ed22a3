package bench.explain.flow;

import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

        /** Returns whether it begins before one event and ends after another. */
        boolean covers(int beginsBefore, int endsAfter) {
            return gain.time() < beginsBefore && endsAfter < end();
        }

        int end() {
            return crash.or(() -> removal.map(Write::time)).orElse(Integer.MAX_VALUE);
        }
    }

    private final Value value;
    private final Set<String> queryTypes;
    private final List<TracedMessage> carriers;
    private final List<Holding> holdings = new ArrayList<>();

    ForwardSlice(Memory memory, Value value) {
        this.value = value;
        this.queryTypes = memory.graph().trace().looksIntoNodes() ? queryTypes(memory) : Set.of();
        BitSet future = memory.graph().future(value.request().sent()).get(0, value.horizon());
        this.carriers = memory.graph().messages().stream()
                .filter(message -> message.isBetweenServers() && future.get(message.sent()))
                .filter(message -> value.countIn(message) > 0 && (!isQuery(message) || hasCollection(message)))
                .filter(message -> value.mayReach(message.sent()))
                .toList();
        for (Write write : memory.writes()) {
            Cell cell = write.cell();
            boolean isGain = future.get(write.time()) && isIn(cell, write.after()) && !isIn(cell, write.before());
            if (isGain && value.mayReach(write.event())) {
                Optional<Write> removal = memory.writesTo(cell).stream()
                        .filter(later -> later.time() > write.time() && !isIn(cell, later.after()))
                        .findFirst();
                int end = removal.map(Write::time).orElse(Integer.MAX_VALUE);
                Optional<Integer> crash = memory.graph().crash(cell.owner(), write.time(), end);
                holdings.add(new Holding(write, crash.isPresent() ? Optional.empty() : removal, crash));
            }
        }
    }

    /** Returns the types of requests that are answered with a collection and never change a field. */
    private static Set<String> queryTypes(Memory memory) {
        Set<String> types = new HashSet<>();
        for (TracedMessage message : memory.graph().messages()) {
            if (message.isBetweenNodes() && hasCollection(message)) {
                message.request().ifPresent(request -> types.add(request.type()));
            }
        }
        for (Write write : memory.writes()) {
            Optional<TracedMessage> cause = memory.graph().taskOf(write.event()).flatMap(TracedTask::message);
            cause.ifPresent(message -> types.remove(message.type()));
        }
        return types;
    }

    private static boolean hasCollection(TracedMessage message) {
        return Value.payload(message).valueStream().anyMatch(JsonNode::isContainer);
    }

    /** Returns whether a message asks a peer for data. A single value in such a message is a cursor, not an update. */
    boolean isQuery(TracedMessage message) {
        return message.isBetweenNodes() && queryTypes.contains(message.type());
    }

    private boolean isIn(Cell cell, JsonNode content) {
        return value.countIn(cell, content) > 0;
    }

    /** Returns the messages between servers that contained the value, in the order in which they were sent. */
    List<TracedMessage> carriers() {
        return carriers;
    }

    /** Returns the arrivals of the value at a node, from the client or in a message that it accepted, in order. */
    List<TracedTask> arrivalsAt(String node) {
        return Stream.concat(Stream.of(value.request()), carriers.stream())
                .filter(message -> message.dest().equals(node))
                .filter(message ->
                        message == value.request() || message.rejection().isEmpty())
                .flatMap(message -> message.deliveries().stream())
                .sorted(Comparator.comparing(TracedTask::start))
                .toList();
    }

    /** Returns the first arrival of the value at the node that served a read, if that was before the read began. */
    Optional<TracedTask> firstArrival(BackwardSlice read) {
        return arrivalsAt(read.author()).stream()
                .filter(arrival -> arrival.start() < read.startAt(read.author()))
                .findFirst();
    }

    /** Returns the holdings in the cells that {@code filter} accepts, in order. */
    List<Holding> holdings(Predicate<Cell> filter) {
        return holdings.stream().filter(holding -> filter.test(holding.cell())).toList();
    }

    List<Holding> holdingsAt(String owner) {
        return holdings(cell -> cell.owner().equals(owner));
    }

    List<Holding> holdingsIn(String owner, Set<String> fields) {
        return holdings(cell -> cell.owner().equals(owner) && fields.containsAll(cell.fields()));
    }
}
