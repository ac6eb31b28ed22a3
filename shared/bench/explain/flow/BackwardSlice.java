package bench.explain.flow;

import bench.explain.finding.Facts;
import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.StoreRead;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a reply to a client was made from: the tasks that worked on it, their requests to peers and stores, and the
 * cells that they read.
 *
 * <p>A process shows no tasks. There the slice has only the requests that the messages tie to the client's request.
 */
final class BackwardSlice {
    private final Memory memory;
    private final TracedMessage reply;
    private final List<TracedTask> tasks = new ArrayList<>();
    private final List<TracedMessage> calls = new ArrayList<>();
    private final Map<Cell, StoreRead> storeReads = new LinkedHashMap<>();
    private String author;
    private boolean isComplete = true;

    BackwardSlice(Memory memory, TracedMessage reply) {
        this.memory = memory;
        this.reply = reply;
        this.author = reply.src();
        follow(reply);
        memory.reads().stream()
                .filter(read -> read.time() < end() && calls.contains(read.request()))
                .forEach(read -> storeReads.put(read.cell(), read));
    }

    private void follow(TracedMessage answer) {
        List<TracedTask> deliveries =
                answer.request().map(TracedMessage::deliveries).orElse(List.of());
        if (deliveries.isEmpty()) {
            return;
        }
        TracedTask handler = answer.sender().filter(deliveries::contains).orElse(deliveries.getFirst());
        tasks.add(handler);
        if (answer.text().equals(reply.text())) {
            author = answer.src();
        }
        for (int id = handler.start(); id < answer.sent(); id++) {
            TracedMessage call = memory.graph().messageOf(id).orElse(answer);
            if (call.sent() == id && call.expectsReply() && handler.caused(call) && !calls.contains(call)) {
                if (!memory.graph().isSentFor(call, handler) && !isRelayed(call, answer)) {
                    isComplete = false;
                    continue;
                }
                calls.add(call);
                call.replies().stream()
                        .filter(each -> each.isBetweenNodes() && each.arrivesBefore(answer.sent()))
                        .findFirst()
                        .ifPresent(this::follow);
            }
        }
    }

    private static boolean isRelayed(TracedMessage call, TracedMessage answer) {
        return !Value.payload(answer).isEmpty()
                && call.replies().stream()
                        .anyMatch(each ->
                                each.arrivesBefore(answer.sent()) && each.text().equals(answer.text()));
    }

    /** Returns false if a process sent requests meanwhile that may or may not have been for this reply. */
    boolean isComplete() {
        return isComplete;
    }

    TracedMessage reply() {
        return reply;
    }

    /** Returns the node that composed the reply. If the request was forwarded, that is not the one that replied. */
    String author() {
        return author;
    }

    /** Returns the event at which a node began to work on the request. */
    int startAt(String node) {
        return tasks.stream()
                .filter(task -> task.node().equals(node))
                .mapToInt(TracedTask::start)
                .min()
                .orElse(end());
    }

    /** Returns the event at which the slice read a key, or else the earliest at which it can have read the cell. */
    int timeOfRead(Cell cell) {
        return storeReads.containsKey(cell) ? storeReads.get(cell).time() : startAt(cell.owner());
    }

    int end() {
        return reply.sent();
    }

    List<TracedTask> tasks() {
        return tasks;
    }

    List<TracedMessage> calls() {
        return calls;
    }

    /** Returns the last read of each key. A node may read again because it noticed that a read was stale. */
    Collection<StoreRead> storeReads() {
        return storeReads.values();
    }

    /**
     * Like {@link #storeReads}, but a reply that was made without any rests on the last reads of other tasks: those of
     * its author, or else of the nodes that sent it messages.
     */
    Collection<StoreRead> latestStoreReads() {
        if (!storeReads.isEmpty()) {
            return storeReads();
        }
        Stream<String> peers = memory.graph().messages().stream()
                .filter(message -> message.dest().equals(author) && message.isBetweenNodes())
                .map(TracedMessage::src);
        Map<Cell, StoreRead> latest = new LinkedHashMap<>();
        for (String node : Stream.concat(Stream.of(author), peers).distinct().toList()) {
            memory.reads().reversed().stream()
                    .filter(read -> read.time() < end() && read.request().src().equals(node))
                    .forEach(read -> latest.putIfAbsent(read.cell(), read));
        }
        return latest.values();
    }

    /** Returns whether the slice read a cell. For a map in a field, that means some entry of the map. */
    boolean reads(Cell cell) {
        Map<Integer, Set<String>> fieldsRead = memory.graph().trace().fieldsSeen();
        return storeReads.containsKey(cell)
                || tasks.stream()
                        .filter(task -> task.node().equals(cell.owner()))
                        .anyMatch(task ->
                                fieldsRead.getOrDefault(task.number(), Set.of()).containsAll(cell.fields()));
    }

    /** Returns the writes before the reply to the cells that the slice read, the latest first. */
    List<Write> inputs() {
        return memory.writes().reversed().stream()
                .filter(write -> write.time() < end() && reads(write.cell()))
                .toList();
    }

    void showLastCalls(Facts facts) {
        calls.reversed().stream().limit(2).forEach(call -> facts.show(call.sent()));
    }
}
