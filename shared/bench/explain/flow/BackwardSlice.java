package bench.explain.flow;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a reply to a client was made from: the tasks that worked on it, their requests to peers and stores, and the
 * cells that they read.
 *
 * <p>A process shows no tasks. There the slice has the requests that the node sent between the client's request and its
 * reply, which may include some that it sent for other clients.
 */
final class BackwardSlice {
    private final Memory memory;
    private final TracedMessage reply;
    private final List<TracedTask> tasks = new ArrayList<>();
    private final List<TracedMessage> calls = new ArrayList<>();
    private final List<StoreRead> storeReads;

    BackwardSlice(Memory memory, TracedMessage reply) {
        this.memory = memory;
        this.reply = reply;
        follow(reply);
        Set<TracedMessage> sent = Set.copyOf(calls);
        this.storeReads = memory.reads().stream()
                .filter(read ->
                        sent.contains(read.request()) && answer(read.request()).isPresent())
                .toList();
    }

    private void follow(TracedMessage answer) {
        List<TracedTask> deliveries =
                answer.request().map(TracedMessage::deliveries).orElse(List.of());
        if (deliveries.isEmpty()) {
            return;
        }
        TracedTask handler = answer.sender().filter(deliveries::contains).orElse(deliveries.getFirst());
        tasks.add(handler);
        answer.sender().filter(sender -> !tasks.contains(sender)).ifPresent(tasks::add);
        for (TracedMessage call : sentBetween(handler, answer)) {
            if (call.expectsReply() && !calls.contains(call)) {
                calls.add(call);
                answer(call).filter(TracedMessage::isBetweenNodes).ifPresent(this::follow);
            }
        }
    }

    private List<TracedMessage> sentBetween(TracedTask handler, TracedMessage answer) {
        EventGraph graph = memory.graph();
        return IntStream.range(handler.start(), answer.sent())
                .filter(id -> graph.event(id) instanceof Event.Sent)
                .mapToObj(id -> graph.messageOf(id).orElseThrow())
                .filter(message -> message.src().equals(handler.node()))
                .filter(message -> message.sender()
                        .map(sender -> worksFor(sender, handler))
                        .orElse(true))
                .toList();
    }

    /** Returns whether a task is the handler itself, or was started by it. */
    private static boolean worksFor(TracedTask task, TracedTask handler) {
        Optional<TracedTask> ancestor = Optional.of(task);
        while (ancestor.isPresent() && ancestor.get() != handler) {
            ancestor = ancestor.get().setBy();
        }
        return ancestor.isPresent();
    }

    TracedMessage reply() {
        return reply;
    }

    /** Returns the node that replied. */
    String node() {
        return reply.src();
    }

    /** Returns the node that composed the reply. If the request was forwarded, that is not the one that replied. */
    String author() {
        JsonNode payload = Value.payload(reply);
        return calls.reversed().stream()
                .flatMap(call -> answer(call).stream())
                .filter(answer -> answer.isBetweenNodes()
                        && !payload.isEmpty()
                        && Value.payload(answer).equals(payload))
                .map(TracedMessage::src)
                .findFirst()
                .orElse(node());
    }

    /** Returns the nodes whose state can be in the reply, the author first. A node that only forwards is not one. */
    List<String> sources() {
        String author = author();
        return Stream.concat(Stream.of(author), nodes().stream().skip(1))
                .distinct()
                .toList();
    }

    /** Returns the event at which the client's request arrived. */
    int start() {
        return tasks.isEmpty() ? end() : tasks.getFirst().start();
    }

    int end() {
        return reply.sent();
    }

    List<TracedTask> tasks() {
        return tasks;
    }

    /** Returns the node that replied, and then the peers whose replies it used. */
    List<String> nodes() {
        return Stream.concat(Stream.of(node()), tasks.stream().map(TracedTask::node))
                .distinct()
                .toList();
    }

    /** Returns the event at which a node of the slice began to work on the request. */
    int startAt(String node) {
        return tasks.stream()
                .filter(task -> task.node().equals(node))
                .mapToInt(TracedTask::start)
                .min()
                .orElse(start());
    }

    List<TracedMessage> calls() {
        return calls;
    }

    /** Returns the reply to a call, if it arrived before the node replied to the client. */
    Optional<TracedMessage> answer(TracedMessage call) {
        return call.replies().stream()
                .filter(answer -> answer.deliveries().stream().anyMatch(delivery -> delivery.start() < end()))
                .findFirst();
    }

    List<StoreRead> storeReads() {
        return storeReads;
    }

    /** Returns the last read of each key. */
    Collection<StoreRead> lastStoreReads() {
        Map<Cell, StoreRead> last = new LinkedHashMap<>();
        storeReads.forEach(read -> last.put(read.cell(), read));
        return last.values();
    }

    /** Returns whether the slice read a cell. For a map, that means some entry of the map. */
    boolean reads(Cell cell) {
        if (cell.isInStore()) {
            return storeReads.stream().anyMatch(read -> read.cell().equals(cell));
        }
        Map<Integer, Set<String>> fieldsRead = memory.graph().trace().fieldsSeen();
        return tasks.stream()
                .filter(task -> task.node().equals(cell.owner()))
                .anyMatch(
                        task -> fieldsRead.getOrDefault(task.number(), Set.of()).containsAll(cell.fields()));
    }

    /** Returns whether a task of the slice caused a write. */
    boolean made(Write write) {
        return memory.graph().taskOf(write.event()).filter(tasks::contains).isPresent();
    }

    /** Returns the writes before the reply to the cells that the slice read, the latest first. */
    List<Write> inputs() {
        return memory.writes().reversed().stream()
                .filter(write -> write.time() < end() && reads(write.cell()))
                .toList();
    }
}
