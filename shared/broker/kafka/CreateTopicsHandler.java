package broker.kafka;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.CoreLimits;
import broker.api.Names;
import broker.api.TopicSettings;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** Serves CreateTopics. It refuses a setting that the broker would not honour. */
final class CreateTopicsHandler {
    private static final int USE_DEFAULT = -1;
    private static final long UNLIMITED = -1;

    private final BrokerCore core;

    CreateTopicsHandler(BrokerCore core) {
        this.core = core;
    }

    CreateTopicsResponseData create(CreateTopicsRequestData request) {
        if (request.topics().size() > CoreLimits.MAX_PARTITIONS) {
            throw tooManyPartitions();
        }
        var reply = new CreateTopicsResponseData();
        for (CreatableTopic topic : request.topics()) {
            var result = new CreatableTopicResult().setName(topic.name()).setErrorMessage(null);
            try {
                create(topic.name(), settingsOf(topic), request.validateOnly());
            } catch (BrokerException e) {
                result.setErrorCode(ErrorCodes.ofNewTopic(e).code()).setErrorMessage(e.getMessage());
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
            }
            reply.topics().add(result);
        }
        return reply;
    }

    private void create(String name, TopicSettings settings, boolean isDryRun) throws BrokerException {
        if (!Names.isValid(name)) {
            throw new InvalidTopicException("The name of a topic must be " + Names.RULE + ".");
        }
        boolean isNew = core.topic(name).isEmpty();
        if (isNew
                && settings.partitions()
                        > CoreLimits.MAX_PARTITIONS - core.status().partitions().size()) {
            throw tooManyPartitions();
        }
        if (isNew && !isDryRun) {
            isNew = core.createTopic(name, settings);
        }
        if (!isNew) {
            throw new TopicExistsException("Topic " + name + " already exists.");
        }
    }

    private static ApiException tooManyPartitions() {
        return new PolicyViolationException("A cluster holds at most " + CoreLimits.MAX_PARTITIONS + " partitions.");
    }

    private TopicSettings settingsOf(CreatableTopic topic) {
        if (!topic.assignments().isEmpty()) {
            throw new InvalidReplicaAssignmentException("The cluster places replicas itself. Give only their number.");
        }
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
        return new TopicSettings(partitions, replicas, retentionOf(topic));
    }

    private static long retentionOf(CreatableTopic topic) {
        long retentionBytes = TopicSettings.DEFAULT.retentionBytes();
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.name().equals("retention.bytes")) {
                retentionBytes = parseRetention(config.value());
            } else if (!config.name().equals("cleanup.policy") || !"delete".equals(config.value())) {
                throw new InvalidConfigurationException(
                        "This broker supports only the settings retention.bytes and cleanup.policy=delete.");
            }
        }
        return retentionBytes;
    }

    private static long parseRetention(String text) {
        String rule = "retention.bytes must be -1, or at least " + CoreLimits.MIN_RETENTION_BYTES + ".";
        try {
            long bytes = Long.parseLong(text);
            if (bytes != UNLIMITED && bytes < CoreLimits.MIN_RETENTION_BYTES) {
                throw new InvalidConfigurationException(rule);
            }
            return bytes == UNLIMITED ? Long.MAX_VALUE : bytes;
        } catch (NumberFormatException e) {
            throw new InvalidConfigurationException(rule);
        }
    }
}
