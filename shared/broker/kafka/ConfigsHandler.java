package broker.kafka;

import static java.util.Objects.requireNonNullElse;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.TopicSettings;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/** Describes and changes each {@link TopicSetting}. Brokers and groups have no settings in this protocol. */
final class ConfigsHandler {
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private final BrokerCore core;

    ConfigsHandler(BrokerCore core) {
        this.core = core;
    }

    DescribeConfigsResponseData describe(DescribeConfigsRequestData request) throws IOException {
        var reply = new DescribeConfigsResponseData();
        for (DescribeConfigsResource resource : request.resources()) {
            var result = new DescribeConfigsResult()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            ApiError error = ErrorCodes.attempt(() -> result.setConfigs(describe(resource)));
            disconnectIfUnavailable(error);
            reply.results().add(result.setErrorCode(error.error().code()).setErrorMessage(error.message()));
        }
        return reply;
    }

    private List<DescribeConfigsResourceResult> describe(DescribeConfigsResource resource) throws BrokerException {
        if (resource.resourceType() != ConfigResource.Type.TOPIC.id()) {
            return List.of();
        }
        TopicSettings topic = core.currentSettings(resource.resourceName())
                .on(core.status().brokers().size());
        List<String> wanted = requireNonNullElse(resource.configurationKeys(), List.of());
        return Stream.of(TopicSetting.values())
                .filter(setting -> wanted.isEmpty() || wanted.contains(setting.key))
                .map(setting -> describe(setting, topic))
                .toList();
    }

    private static DescribeConfigsResourceResult describe(TopicSetting setting, TopicSettings topic) {
        String value = setting.valueIn(topic);
        ConfigSource source = setting.isSetIn(topic) ? ConfigSource.TOPIC_CONFIG : ConfigSource.DEFAULT_CONFIG;
        return new DescribeConfigsResourceResult()
                .setName(setting.key)
                .setValue(value)
                .setConfigType(setting.type.id())
                .setConfigSource(source.id());
    }

    /** Changes the named settings, and keeps the others. */
    IncrementalAlterConfigsResponseData alter(IncrementalAlterConfigsRequestData request) {
        var reply = new IncrementalAlterConfigsResponseData();
        for (var resource : request.resources()) {
            ApiError error = change(resource.resourceType(), resource.resourceName(), request.validateOnly(), old -> {
                TopicSettings topic = old;
                for (AlterableConfig config : resource.configs()) {
                    topic = apply(config, topic);
                }
                return topic;
            });
            reply.responses()
                    .add(new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                            .setResourceType(resource.resourceType())
                            .setResourceName(resource.resourceName())
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message()));
        }
        return reply;
    }

    private static TopicSettings apply(AlterableConfig config, TopicSettings topic) {
        TopicSetting setting = TopicSetting.named(config.name());
        return switch (config.configOperation()) {
            case SET -> setting.set(topic, config.value());
            case DELETE -> setting.reset(topic);
            default -> throw new InvalidConfigurationException(setting.key + " can only be set or deleted.");
        };
    }

    /** Serves the older request, which also resets the settings that it does not name. */
    AlterConfigsResponseData replace(AlterConfigsRequestData request) throws IOException {
        var reply = new AlterConfigsResponseData();
        for (var resource : request.resources()) {
            ApiError error = change(resource.resourceType(), resource.resourceName(), request.validateOnly(), old -> {
                TopicSettings topic = TopicSetting.defaultsFor(old);
                for (var config : resource.configs()) {
                    topic = TopicSetting.named(config.name()).set(topic, config.value());
                }
                return topic;
            });
            disconnectIfUnavailable(error);
            reply.responses()
                    .add(new AlterConfigsResponseData.AlterConfigsResourceResponse()
                            .setResourceType(resource.resourceType())
                            .setResourceName(resource.resourceName())
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message()));
        }
        return reply;
    }

    /** Kafka's client does not retry DescribeConfigs or AlterConfigs after an error, but does after a disconnect. */
    private static void disconnectIfUnavailable(ApiError error) throws IOException {
        if (error.is(Errors.NOT_CONTROLLER)) {
            throw new IOException(error.message());
        }
    }

    private ApiError change(byte type, String name, boolean isDryRun, UnaryOperator<TopicSettings> change) {
        if (type != ConfigResource.Type.TOPIC.id()) {
            return new ApiError(Errors.INVALID_REQUEST, "This broker can change only the settings of a topic.");
        }
        return TopicsHandler.alter(core, name, isDryRun, change);
    }
}
