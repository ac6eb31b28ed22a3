package broker.kafka;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests that the broker serves. A client asks for this list first, and uses the highest version both know.
 *
 * <p>These versions have no topic ids, and the broker keeps no leader epochs and no fetch sessions. Every operation is
 * authorized, and any timestamp is accepted. A producer's sequence numbers must start at 0, unless the partition may have
 * forgotten that producer.
 */
final class Versions {
    private static final Map<ApiKeys, Integer> HIGHEST = new EnumMap<>(Map.ofEntries(
            Map.entry(ApiKeys.API_VERSIONS, 3),
            Map.entry(ApiKeys.METADATA, 8),
            Map.entry(ApiKeys.CREATE_TOPICS, 4),
            Map.entry(ApiKeys.INIT_PRODUCER_ID, 1),
            Map.entry(ApiKeys.PRODUCE, 8),
            Map.entry(ApiKeys.FETCH, 11),
            Map.entry(ApiKeys.LIST_OFFSETS, 7),
            Map.entry(ApiKeys.FIND_COORDINATOR, 2),
            Map.entry(ApiKeys.JOIN_GROUP, 5),
            Map.entry(ApiKeys.SYNC_GROUP, 3),
            Map.entry(ApiKeys.HEARTBEAT, 3),
            Map.entry(ApiKeys.LEAVE_GROUP, 3),
            Map.entry(ApiKeys.OFFSET_COMMIT, 7),
            Map.entry(ApiKeys.OFFSET_FETCH, 5),
            Map.entry(ApiKeys.DELETE_TOPICS, 5),
            Map.entry(ApiKeys.CREATE_PARTITIONS, 3),
            Map.entry(ApiKeys.DESCRIBE_CONFIGS, 4),
            Map.entry(ApiKeys.ALTER_CONFIGS, 2),
            Map.entry(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1),
            Map.entry(ApiKeys.DELETE_RECORDS, 2),
            Map.entry(ApiKeys.DESCRIBE_LOG_DIRS, 4),
            Map.entry(ApiKeys.LIST_GROUPS, 5),
            Map.entry(ApiKeys.DESCRIBE_GROUPS, 6),
            Map.entry(ApiKeys.DELETE_GROUPS, 2),
            Map.entry(ApiKeys.OFFSET_DELETE, 0),
            Map.entry(ApiKeys.SASL_HANDSHAKE, 1)));

    private Versions() {}

    static boolean supports(ApiKeys api, short version) {
        return HIGHEST.containsKey(api) && version >= api.oldestVersion() && version <= HIGHEST.get(api);
    }

    static ApiVersionsResponseData describe(Errors error) {
        var reply = new ApiVersionsResponseData().setErrorCode(error.code());
        HIGHEST.forEach((api, highest) -> {
            // librdkafka compresses only if Produce 0 is listed, although it never sends that. Kafka lists it too.
            short lowest = api == ApiKeys.PRODUCE ? 0 : api.oldestVersion();
            reply.apiKeys()
                    .add(new ApiVersion()
                            .setApiKey(api.id)
                            .setMinVersion(lowest)
                            .setMaxVersion(highest.shortValue()));
        });
        return reply;
    }
}
