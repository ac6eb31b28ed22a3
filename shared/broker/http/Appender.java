package broker.http;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.LogRecord;
import broker.api.PartitionId;
import broker.api.ProducerSequence;
import broker.api.TopicSettings;
import broker.http.Messages.AppendReply;
import broker.http.Messages.AppendRequest;
import broker.http.Messages.NewRecord;
import broker.http.Messages.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/** Serves an append: chooses a partition for each record, and gives each partition's batch to its leader. */
final class Appender {
    private final BrokerCore core;
    private final Forwarder forwarder;
    private final Metrics metrics;

    Appender(BrokerCore core, Forwarder forwarder, Metrics metrics) {
        this.core = core;
        this.forwarder = forwarder;
        this.metrics = metrics;
    }

    AppendReply append(String topic, AppendRequest request, boolean wasForwarded) {
        validate(request);
        List<NewRecord> records =
                assignPartitions(request, findOrCreate(topic, request).partitions());
        Map<Integer, List<NewRecord>> batches = records.stream().collect(Collectors.groupingBy(NewRecord::partition));

        var outcomes = new TreeMap<Integer, Future<Long>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            batches.forEach((partition, batch) -> {
                var part = new AppendRequest(batch, request.producer(), request.sequence());
                var id = new PartitionId(topic, partition);
                outcomes.put(partition, threads.submit(() -> appendBatch(id, part, wasForwarded)));
            });
        }

        Map<Integer, Long> nextOffsets = firstOffsets(outcomes);
        var positions = new ArrayList<Position>();
        for (NewRecord record : records) {
            long offset = nextOffsets.get(record.partition());
            nextOffsets.put(record.partition(), offset + 1);
            positions.add(new Position(record.partition(), offset));
        }
        return new AppendReply(positions);
    }

    private long appendBatch(PartitionId partition, AppendRequest batch, boolean wasForwarded) {
        List<LogRecord> records = batch.records().stream()
                .map(record -> new LogRecord(record.key(), record.value()))
                .toList();
        Optional<ProducerSequence> sequence =
                Optional.ofNullable(batch.producer()).map(producer -> new ProducerSequence(producer, batch.sequence()));
        try {
            long firstOffset = core.append(partition, records, sequence);
            metrics.countAcknowledged(records.size());
            return firstOffset;
        } catch (BrokerException e) {
            return forwarder.append(Forwarder.leaderToTry(e, wasForwarded), partition.topic(), batch);
        }
    }

    /** The request fails if any batch failed. It wrote nothing only if every batch certainly wrote nothing. */
    private static Map<Integer, Long> firstOffsets(Map<Integer, Future<Long>> outcomes) {
        var offsets = new HashMap<Integer, Long>();
        var problems = new ArrayList<Problem>();
        outcomes.forEach((partition, outcome) -> {
            if (outcome.state() == Future.State.SUCCESS) {
                offsets.put(partition, outcome.resultNow());
            } else if (outcome.exceptionNow() instanceof Problem problem) {
                problems.add(problem);
            } else {
                throw new IllegalStateException(outcome.exceptionNow());
            }
        });
        if (problems.isEmpty()) {
            return offsets;
        }
        boolean mayHaveHappened = !offsets.isEmpty()
                || problems.stream().anyMatch(problem -> problem.document().mayHaveHappened());
        throw mayHaveHappened ? problems.getFirst().thatMayHaveHappened() : problems.getFirst();
    }

    private TopicSettings findOrCreate(String topic, AppendRequest request) {
        try {
            Optional<TopicSettings> existing = core.topic(topic);
            TopicSettings settings = existing.orElse(TopicSettings.DEFAULT);
            checkPartitions(topic, request, settings.partitions());
            if (existing.isEmpty()) {
                core.createTopic(topic, settings);
            }
            return settings;
        } catch (BrokerException e) {
            if (e.kind() == Kind.TOPIC_CONFLICT) {
                // Another client has just created the topic, so this time we find it.
                return findOrCreate(topic, request);
            }
            // The topic may have been created, but no record has been written.
            throw e.mayHaveHappened() ? Problem.unavailable(e.getMessage()) : Problem.of(e);
        }
    }

    /** A retry must choose the same partitions, because each partition recognizes only its own duplicates. */
    private static List<NewRecord> assignPartitions(AppendRequest request, int partitions) {
        int forKeyless = request.producer() == null
                ? ThreadLocalRandom.current().nextInt(partitions)
                : Math.floorMod(request.producer().hashCode() + request.sequence(), partitions);
        var assigned = new ArrayList<NewRecord>();
        for (NewRecord record : request.records()) {
            int partition = forKeyless;
            if (record.partition() != null) {
                partition = record.partition();
            } else if (record.key() != null) {
                partition = Math.floorMod(record.key().hashCode(), partitions);
            }
            assigned.add(new NewRecord(record.key(), record.value(), partition));
        }
        return assigned;
    }

    private static void checkPartitions(String topic, AppendRequest request, int partitions) {
        for (NewRecord record : request.records()) {
            Integer partition = record.partition();
            if (partition != null && (partition < 0 || partition >= partitions)) {
                throw Problem.notFound("Topic " + topic + " has no partition " + partition + ". Its last is "
                        + (partitions - 1) + ".");
            }
        }
    }

    private static void validate(AppendRequest request) {
        List<NewRecord> records = Limits.required("records", request.records());
        if (records.isEmpty()) {
            throw Problem.badRequest("'records' is empty.");
        }
        if (records.size() > Limits.MAX_RECORDS) {
            throw Problem.tooLarge("The request has more than " + Limits.MAX_RECORDS + " records. Split it.");
        }
        if (request.producer() != null || request.sequence() != null) {
            Limits.name("producer", Limits.required("producer", request.producer()));
            Limits.inRange("sequence", Limits.required("sequence", request.sequence()), 0, Long.MAX_VALUE);
        }
        for (int i = 0; i < records.size(); i++) {
            NewRecord record = records.get(i);
            if (record == null || record.value() == null) {
                throw Problem.badRequest("'records[" + i + "].value' is missing.");
            }
            int bytes =
                    Limits.utf8Length(record.value()) + (record.key() == null ? 0 : Limits.utf8Length(record.key()));
            if (bytes > Limits.MAX_RECORD_BYTES) {
                throw Problem.tooLarge(
                        "'records[" + i + "]' has " + bytes + " bytes. The limit is " + Limits.MAX_RECORD_BYTES + ".");
            }
        }
    }
}
