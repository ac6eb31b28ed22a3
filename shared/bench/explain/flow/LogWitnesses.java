package bench.explain.flow;

import bench.checker.kafka.KafkaAction;
import bench.explain.flow.Witness.Written;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Derives witnesses from the anomalies of the kafka workload. All of them concern the log of one key. */
final class LogWitnesses {
    /** A reply's claim that a message has an offset. */
    private record Placement(long offset, Object message, TracedOperation operation) {
        boolean isSend() {
            return operation.operation().action() instanceof KafkaAction.Send;
        }
    }

    private final FailedRun run;
    private final EventGraph graph;
    private final String key;
    private final Object value;
    private final TracedOperation last;
    private final List<Placement> placements = new ArrayList<>();

    LogWitnesses(FailedRun run) {
        this.run = run;
        this.graph = run.graph();
        this.key = String.valueOf(run.anomaly().evidence().key());
        this.value = run.anomaly().evidence().value();
        this.last = run.evidence().getLast();
        for (TracedOperation operation : graph.operations()) {
            if (operation.operation().action() instanceof KafkaAction.Send(var sent)
                    && sent.key().equals(key)
                    && sent.offset() != null) {
                placements.add(new Placement(sent.offset(), sent.message(), operation));
            }
            polled(operation)
                    .forEach(entry -> placements.add(new Placement(entry.offset(), entry.message(), operation)));
        }
    }

    Stream<? extends Witness> find() {
        Stream<Optional<? extends Witness>> candidates = switch (run.anomaly().type()) {
            case "inconsistent-offsets" -> Stream.of(sameOffset(), polledTwice(), movedMessage(), displaced());
            case "duplicate" -> Stream.of(polledTwice(), movedMessage());
            case "lost-write", "unseen" -> Stream.of(neverPolled());
            case "poll-skip", "int-poll-skip", "diverged" -> Stream.of(skipped(last));
            case "G1a", "G1c-realtime", "phantom" ->
                Stream.of(Witnesses.between(written(value), run.evidence().getFirst(), Witness.Leaked::new));
            case "committed-offset-backwards" -> Stream.of(forgottenCommit());
            default -> Stream.empty();
        };
        return candidates.flatMap(Optional::stream);
    }

    /** Polls returned one message at two offsets. */
    private Optional<? extends Witness> polledTwice() {
        Map<Object, Long> offsets = new HashMap<>();
        for (Placement poll : placements) {
            if (!poll.isSend() && offsets.computeIfAbsent(poll.message(), _ -> poll.offset()) != poll.offset()) {
                return Witnesses.between(written(poll.message()), poll.operation(), Witness.Repeated::new);
            }
        }
        return Optional.empty();
    }

    private List<KafkaAction.Entry> polled(TracedOperation operation) {
        if (operation.operation().action() instanceof KafkaAction.Poll(var poll) && poll.entries() != null) {
            return poll.entries().getOrDefault(key, List.of());
        }
        return List.of();
    }

    /** Returns the send of a message, preferably to this key. */
    private Optional<Written> written(Object message) {
        Written found = null;
        for (TracedOperation operation : graph.operations()) {
            if (operation.operation().action() instanceof KafkaAction.Send(var sent)
                    && sent.message().equals(message)
                    && (found == null || sent.key().equals(key))) {
                found = Witnesses.written(graph, operation, sent.key(), message).orElse(found);
            }
        }
        return Optional.ofNullable(found);
    }

    /** Two sends were acknowledged with the same offset. */
    private Optional<Witness> sameOffset() {
        List<TracedMessage> replies = placements.stream()
                .filter(placement -> placement.isSend() && value.equals(placement.offset()))
                .flatMap(placement -> placement.operation().reply().stream())
                .toList();
        if (replies.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(new Witness.Collision("offset " + value, replies.get(0), replies.get(1)));
    }

    /** A poll returned a message at another offset than its send did. */
    private Optional<Witness> movedMessage() {
        Map<Object, Placement> sends = new HashMap<>();
        placements.stream().filter(Placement::isSend).forEach(send -> sends.put(send.message(), send));
        for (Placement poll : placements) {
            Placement send = sends.get(poll.message());
            if (send != null && send.offset() != poll.offset()) {
                String observation = String.format(
                        Locale.ROOT,
                        "%s acknowledged message %s with offset %d, but %s's reply to a poll has it at offset %d.",
                        send.operation().server(),
                        send.message(),
                        send.offset(),
                        poll.operation().server(),
                        poll.offset());
                var replies = Stream.of(send, poll).flatMap(each -> each.operation().reply().stream());
                return Optional.of(new Witness.Miscomputed(observation, replies.toList()));
            }
        }
        return Optional.empty();
    }

    /** A poll returned another message in the place of an acknowledged one. */
    private Optional<? extends Witness> displaced() {
        List<Placement> rivals = placements.stream()
                .filter(placement -> value.equals(placement.offset()))
                .sorted(Comparator.comparing(placement -> !placement.isSend()))
                .toList();
        return rivals.stream()
                .filter(rival -> !rival.isSend()
                        && !rival.message().equals(rivals.getFirst().message()))
                .findFirst()
                .flatMap(poll -> Witnesses.between(
                        written(rivals.getFirst().message()), poll.operation(), Witness.Missing::new));
    }

    /** Returns the offset from which a poll asked for this key, or nothing if the operation did not. */
    private Optional<Long> position(TracedOperation poll) {
        return poll.requests().stream()
                .filter(request -> request.type().equals("poll"))
                .map(request -> request.body().path("offsets").path(key))
                .filter(JsonNode::isNumber)
                .map(JsonNode::asLong)
                .findFirst();
    }

    /** The witness is the last poll that asked for a range with the message in it. */
    private Optional<? extends Witness> neverPolled() {
        long offset = placements.stream()
                .filter(placement -> placement.message().equals(value))
                .mapToLong(Placement::offset)
                .max()
                .orElse(Long.MAX_VALUE);
        Optional<TracedOperation> lastPoll = graph.operations().reversed().stream()
                .filter(poll -> poll.operation().isOk()
                        && position(poll).filter(from -> from <= offset).isPresent())
                .findFirst();
        if (lastPoll.isPresent()) {
            return Witnesses.between(written(value), lastPoll.get(), Witness.Missing::new);
        }
        String observation = "No poll that asked for offset " + offset + " of key " + key + " succeeded in time.";
        var replies = graph.operations().reversed().stream()
                .filter(operation -> position(operation).isPresent()
                        || operation == run.evidence().getFirst())
                .flatMap(operation -> operation.reply().stream());
        return Optional.of(new Witness.Miscomputed(observation, replies.limit(2).toList()));
    }

    /** The witness is the first message from the poll's position on that the poll did not return. */
    private Optional<? extends Witness> skipped(TracedOperation poll) {
        List<Object> returned =
                polled(poll).stream().map(KafkaAction.Entry::message).toList();
        return position(poll)
                .flatMap(from -> placements.stream()
                        .filter(placement -> placement.offset() >= from && !returned.contains(placement.message()))
                        .min(Comparator.comparing(Placement::offset)))
                .flatMap(placement -> Witnesses.between(written(placement.message()), poll, Witness.Missing::new));
    }

    /** The witness is the highest offset that was committed before the client listed a lower one. */
    private Optional<? extends Witness> forgottenCommit() {
        ToLongFunction<TracedMessage> offset =
                commit -> commit.body().path("offsets").path(key).asLong(-1);
        Optional<Written> commit = graph.operations().stream()
                .filter(operation -> Witnesses.precedes(operation, last)
                        && operation.operation().isOk())
                .flatMap(operation -> operation.requests().stream())
                .filter(request -> request.type().equals("commit_offsets") && offset.applyAsLong(request) >= 0)
                .max(Comparator.comparingLong(offset))
                .map(request -> {
                    long committed = offset.applyAsLong(request);
                    return new Written(new Literal(graph, request, key, committed, "committed offset"), request);
                });
        return Witnesses.between(commit, last, Witness.Missing::new);
    }
}
