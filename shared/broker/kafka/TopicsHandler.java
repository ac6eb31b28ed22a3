package broker.kafka;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.CoreLimits;
import broker.api.Names;
import broker.api.TopicSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * Creates and deletes topics, and adds partitions to them.
 *
 * <p>A pending deletion gets the replies of Kafka's ZooKeeper-based controller, which also waits for replicas. The KRaft
 * controller has no such state.
 */
final class TopicsHandler {
    private static final int USE_DEFAULT = -1;

    /** Kafka's admin client disconnects when its timeout ends, and would miss the reply that names the awaited brokers. */
    private static final int PERCENT_OF_TIMEOUT = 95;

    private final BrokerCore core;

    TopicsHandler(BrokerCore core) {
        this.core = core;
    }

    CreateTopicsResponseData create(CreateTopicsRequestData request) {
        if (request.topics().size() > CoreLimits.MAX_PARTITIONS) {
            throw tooManyPartitions();
        }
        var reply = new CreateTopicsResponseData();
        ErrorCodes.attemptEach(
                request.topics().stream().map(CreatableTopic::name).distinct().toList(),
                name -> ErrorCodes.attempt(() -> create(onlyTopicNamed(name, request), request.validateOnly())),
                (name, error) -> reply.topics()
                        .add(new CreatableTopicResult()
                                .setName(name)
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message())));
        return reply;
    }

    /** As in Kafka, the name is checked first, then whether the topic exists, and only then its settings. */
    private void create(CreatableTopic topic, boolean isDryRun) throws BrokerException {
        String name = topic.name();
        if (!Names.isValid(name)) {
            throw new InvalidTopicException("The name of a topic must be " + Names.RULE + ".");
        }
        if (exists(name)) {
            throw alreadyExists(name);
        }
        core.awaitDeletion(name, Duration.ZERO);
        TopicSettings settings = settingsOf(topic);
        requireRoomFor(settings.partitions());
        if (isDryRun) {
            return;
        }
        boolean isNew = core.createTopic(name, settings);
        if (!isNew) {
            throw alreadyExists(name);
        }
    }

    private static CreatableTopic onlyTopicNamed(String name, CreateTopicsRequestData request) {
        List<CreatableTopic> topics = request.topics().findAll(name);
        if (topics.size() > 1) {
            throw new InvalidRequestException("The request names topic " + name + " more than once. Name it once.");
        }
        return topics.getFirst();
    }

    private static ApiException alreadyExists(String name) {
        return new TopicExistsException("Topic " + name + " already exists.");
    }

    private boolean exists(String name) throws BrokerException {
        try {
            core.currentSettings(name);
            return true;
        } catch (BrokerException e) {
            if (e.kind() != Kind.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    DeleteTopicsResponseData delete(DeleteTopicsRequestData request) {
        long timeoutMillis = Math.clamp(request.timeoutMs(), 0, Limits.MAX_DELETION_WAIT.toMillis());
        Duration wait = Duration.ofMillis(timeoutMillis * PERCENT_OF_TIMEOUT / 100);
        long deadlineNanos = System.nanoTime() + wait.toNanos();
        // Begin all deletions first, so that the brokers close the replicas side by side.
        var begun = new LinkedHashMap<String, ApiError>();
        for (String name : request.topicNames()) {
            begun.computeIfAbsent(name, _ -> ErrorCodes.attempt(() -> core.deleteTopic(name)));
        }
        var reply = new DeleteTopicsResponseData();
        ErrorCodes.attemptEach(
                begun.keySet(),
                name -> begun.get(name).isSuccess() ? awaitDeletion(name, deadlineNanos) : begun.get(name),
                (name, error) -> reply.responses()
                        .add(new DeletableTopicResult()
                                .setName(name)
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message())));
        return reply;
    }

    private ApiError awaitDeletion(String name, long deadlineNanos) {
        try {
            core.awaitDeletion(name, Duration.ofNanos(deadlineNanos - System.nanoTime()));
            return ApiError.NONE;
        } catch (BrokerException stillPending) {
            return new ApiError(Errors.REQUEST_TIMED_OUT, stillPending.getMessage());
        }
    }

    CreatePartitionsResponseData addPartitions(CreatePartitionsRequestData request) {
        var reply = new CreatePartitionsResponseData();
        ErrorCodes.attemptEach(
                request.topics(),
                topic -> alter(core, topic.name(), request.validateOnly(), settings -> grow(settings, topic)),
                (topic, error) -> reply.results()
                        .add(new CreatePartitionsTopicResult()
                                .setName(topic.name())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message())));
        return reply;
    }

    /** Changes a topic's settings, unless {@code change} throws an {@link ApiException}. */
    static ApiError alter(BrokerCore core, String topic, boolean isDryRun, UnaryOperator<TopicSettings> change) {
        return ErrorCodes.attempt(() -> {
            if (isDryRun) {
                change.apply(core.currentSettings(topic));
            } else {
                core.alterTopic(topic, change);
            }
        });
    }

    private TopicSettings grow(TopicSettings settings, CreatePartitionsTopic topic) {
        requireNoPlacement(topic.assignments());
        if (topic.count() <= settings.partitions()) {
            throw new InvalidPartitionsException("Topic " + topic.name() + " already has " + settings.partitions()
                    + " partitions. Give a higher number.");
        }
        requireRoomFor(topic.count() - settings.partitions());
        return settings.withPartitions(topic.count());
    }

    private static void requireNoPlacement(Collection<?> assignments) {
        if (assignments != null && !assignments.isEmpty()) {
            throw new InvalidReplicaAssignmentException("The cluster places replicas itself. Give only their number.");
        }
    }

    private void requireRoomFor(int partitions) {
        if (partitions > CoreLimits.MAX_PARTITIONS - core.status().partitions().size()) {
            throw tooManyPartitions();
        }
    }

    private static ApiException tooManyPartitions() {
        return new PolicyViolationException("A cluster holds at most " + CoreLimits.MAX_PARTITIONS + " partitions.");
    }

    private TopicSettings settingsOf(CreatableTopic topic) {
        requireNoPlacement(topic.assignments());
        int partitions = topic.numPartitions();
        if (partitions == USE_DEFAULT) {
            partitions = TopicSettings.DEFAULT.partitions();
        } else if (partitions < 1) {
            throw new InvalidPartitionsException("A topic needs at least one partition.");
        }
        int replicas = topic.replicationFactor();
        int brokers = core.status().brokers().size();
        if (replicas == USE_DEFAULT) {
            replicas = TopicSettings.DEFAULT.replicas();
        } else if (replicas < 1 || replicas > brokers) {
            throw new InvalidReplicationFactorException(
                    "The replication factor must be between 1 and " + brokers + ", the number of brokers.");
        }
        var settings = new TopicSettings(partitions, replicas, TopicSettings.DEFAULT.retentionBytes());
        for (CreatableTopicConfig config : topic.configs()) {
            settings = TopicSetting.named(config.name()).set(settings, config.value());
        }
        return settings;
    }
}
