package bench.checker.kafka;

import bench.checker.Evidence;
import bench.checker.Tally;
import bench.history.Op;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Offsets with several messages, and messages with several offsets. */
final class LogErrors {
    final Tally inconsistentOffsets = Tally.fails("inconsistent-offsets");
    final Tally duplicate = Tally.fails("duplicate");

    LogErrors(Map<String, Log> logs) {
        logs.forEach(this::check);
    }

    private void check(String key, Log log) {
        Set<Object> again = new HashSet<>();
        for (int place = 0; place < log.places(); place++) {
            long offset = log.offset(place);
            var messages = log.messagesAt(place);
            if (messages.size() > 1)
                inconsistentOffsets.add(
                        Evidence.of(messages.values().toArray(Op<?>[]::new))
                                .ofKey(key)
                                .ofValue(offset),
                        () -> "offset " + offset + " of key " + key + " held different messages: "
                                + String.join(
                                        " and ",
                                        messages.keySet().stream()
                                                .map(Tally::json)
                                                .toList()));
            messages.forEach((message, op) -> {
                int first = log.firstPlace(message);
                long before = log.offset(first);
                if (before != offset && again.add(message))
                    duplicate.add(
                            Evidence.of(log.messagesAt(first).get(message), op)
                                    .ofKey(key)
                                    .ofValue(message),
                            () -> "message " + Tally.json(message) + " of key " + key + " appeared at offset " + before
                                    + " and at offset " + offset);
            });
        }
    }
}
