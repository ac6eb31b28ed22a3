package bench.checker.kafka;

import bench.checker.Evidence;
import bench.checker.Tally;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Send;
import bench.checker.kafka.KafkaAction.Sent;
import bench.history.Op;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Messages that were acknowledged and not polled, and messages that were polled and should not have been. */
final class DeliveryErrors {
    private record Message(String key, Object message) {
        @Override
        public String toString() {
            return "message " + Tally.json(message) + " of key " + key;
        }

        Evidence evidence(Op<?>... lines) {
            return Evidence.of(lines).ofKey(key).ofValue(message);
        }
    }

    private record Polled(int place, Operation<KafkaAction> by) {
        Polled max(Polled other) {
            return other.place > place ? other : this;
        }
    }

    final Tally lostWrite = Tally.fails("lost-write");

    /**
     * Jepsen's (0.3.7) also counts what the last of all polls was the first to get of a key, where no send of that key was
     * acknowledged: which was seen.
     */
    final Tally unseen = Tally.fails("unseen");

    final Tally abortedRead = Tally.fails("G1a");
    final Tally readFromTheFuture = Tally.fails("G1c-realtime");
    final Tally phantom = Tally.fails("phantom");

    /** An answer that is right, and on which Jepsen's analysis fails (0.3.7): the run would have no verdict. */
    final Tally onlyEmptyPolls = Tally.warns("only-empty-polls");

    /** The last send of a message, and whether any poll returned it. */
    private static final class Delivery {
        private Operation<KafkaAction> send;
        private boolean isPolled;
    }

    private final List<Delivery> deliveries = new ArrayList<>(); // in the order of the first sends
    private final Map<String, Map<Object, Delivery>> byKeyAndMessage = new HashMap<>();
    private final Map<String, Operation<KafkaAction>> firstEmptyPolls = new TreeMap<>(); // by key
    private final Map<String, Polled> bounds = new HashMap<>(); // by key, the last place that was polled

    DeliveryErrors(List<Operation<KafkaAction>> operations, Map<String, Log> logs) {
        for (var operation : operations) if (operation.action() instanceof Send(var sent)) sent(sent, operation);
        for (var operation : operations)
            if (operation.isOk() && operation.action() instanceof Poll(var polled))
                polled.entries().forEach((key, entries) -> {
                    if (entries.isEmpty()) firstEmptyPolls.putIfAbsent(key, operation);
                    else polled(operation, key, entries, logs.get(key));
                });
        firstEmptyPolls.keySet().removeAll(bounds.keySet());
        firstEmptyPolls.forEach((key, poll) -> onlyEmptyPolls.add(
                Evidence.of(poll.completion()).ofKey(key),
                () -> Tally.at(poll.completion()) + " received an empty list for key " + key
                        + ", and no poll ever returned a message for that key. Maelstrom cannot check such a history:"
                        + " omit keys without messages from poll_ok"));
        for (Delivery delivery : deliveries) {
            if (!delivery.isPolled && delivery.send.isOk() && delivery.send.action() instanceof Send(var sent)) {
                unpolled(new Message(sent.key(), sent.message()), delivery.send, logs.get(sent.key()));
            }
        }
    }

    private void sent(Sent sent, Operation<KafkaAction> send) {
        Delivery delivery = byKeyAndMessage
                .computeIfAbsent(sent.key(), _ -> new HashMap<>())
                .computeIfAbsent(sent.message(), _ -> new Delivery());
        if (delivery.send == null) {
            deliveries.add(delivery);
        }
        delivery.send = send;
    }

    private void polled(Operation<KafkaAction> poll, String key, List<Entry> entries, Log log) {
        Map<Object, Delivery> ofKey = byKeyAndMessage.getOrDefault(key, Collections.emptyMap());
        int lastPlace = -1;
        for (Entry entry : entries) {
            lastPlace = Math.max(lastPlace, log.firstPlace(entry.message()));
            Delivery delivery = ofKey.get(entry.message());
            if (delivery != null) {
                delivery.isPolled = true;
            }
            checkOrigin(poll, new Message(key, entry.message()), delivery == null ? null : delivery.send);
        }
        bounds.merge(key, new Polled(lastPlace, poll), Polled::max);
    }

    private void checkOrigin(Operation<KafkaAction> poll, Message message, Operation<KafkaAction> send) {
        if (send == null)
            phantom.add(
                    message.evidence(poll.completion()),
                    () -> Tally.at(poll.completion()) + " polled " + message + ", which no client sent");
        else if (send.isFailed())
            abortedRead.add(
                    message.evidence(poll.completion(), send.completion()),
                    () -> Tally.at(poll.completion()) + " polled " + message + ", although its send by "
                            + Tally.at(send.completion()) + " had failed");
        else if (poll.completion().index() < send.invocation().index())
            readFromTheFuture.add(
                    message.evidence(poll.completion(), send.invocation()),
                    () -> Tally.at(poll.completion()) + " polled " + message + " before " + Tally.at(send.invocation())
                            + " sent it");
    }

    private void unpolled(Message message, Operation<KafkaAction> send, Log log) {
        unseen.add(
                message.evidence(send.completion()),
                () -> message + " was acknowledged to " + Tally.at(send.completion()) + " but never polled");
        int place = log.lastPlace(message.message);
        var bound = bounds.get(message.key);
        if (bound != null && place <= bound.place)
            lostWrite.add(
                    message.evidence(send.completion(), bound.by.completion()),
                    () -> message + ", acknowledged to " + Tally.at(send.completion()) + " with offset "
                            + log.offset(place) + ", was never polled, although polls reached offset "
                            + log.offset(bound.place));
    }
}
