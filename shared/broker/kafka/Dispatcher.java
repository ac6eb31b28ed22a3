package broker.kafka;

import static java.util.Objects.requireNonNullElse;

import broker.api.BrokerCore;
import broker.api.Roster;
import broker.membership.Membership;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;

/** Parses a request, calls its handler, and encodes the reply. A handler refuses with an {@link ApiException}. */
final class Dispatcher {
    /** No error code sends a client to another broker with these, so a broker without a quorum disconnects it. */
    private static final Set<ApiKeys> NEED_QUORUM = EnumSet.of(
            ApiKeys.METADATA,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.LIST_GROUPS);

    private final MetadataHandler metadata;
    private final TopicsHandler topics;
    private final ConfigsHandler configs;
    private final StorageHandler storage;
    private final ProduceHandler producers;
    private final FetchHandler consumers;
    private final GroupCoordinator coordinator;
    private final OffsetsHandler offsets;
    private final GroupsHandler groups;

    Dispatcher(BrokerCore core, Membership membership, GroupCoordinator coordinator, IntConsumer onAcknowledged) {
        metadata = new MetadataHandler(core, membership);
        topics = new TopicsHandler(core);
        configs = new ConfigsHandler(core);
        storage = new StorageHandler(core);
        producers = new ProduceHandler(core, onAcknowledged);
        consumers = new FetchHandler(core);
        this.coordinator = coordinator;
        offsets = new OffsetsHandler(core, coordinator);
        groups = new GroupsHandler(core, coordinator);
    }

    /**
     * Returns the reply, if the client expects one.
     *
     * @throws IOException if the only way to refuse the request is to close the connection
     */
    Optional<ByteBuffer> serve(ByteBuffer frame, Reservation memory, Pipeline pipeline, InetAddress sender)
            throws IOException, InterruptedException {
        RequestHeader header = parse(() -> RequestHeader.parse(frame));
        ApiKeys api = header.apiKey();
        short version = header.apiVersion();
        if (!Versions.supports(api, version)) {
            if (api != ApiKeys.API_VERSIONS) {
                throw new ProtocolException("Version " + version + " of " + api.name + " is not supported.");
            }
            // Every client can read version 0, and then asks again with a version from the list.
            return Optional.of(encode(header, Versions.describe(Errors.UNSUPPORTED_VERSION), (short) 0));
        }
        AbstractRequest request =
                parse(() -> AbstractRequest.parseRequest(api, version, new BoundedReader(frame)).request);
        if (request instanceof ProduceRequest produce && produce.acks() == 0) {
            producers.produceWithoutReply(produce);
            return Optional.empty();
        }
        if (NEED_QUORUM.contains(api)) {
            metadata.requireQuorum();
        }
        var client = new Roster.Client(requireNonNullElse(header.clientId(), ""), "/" + sender.getHostAddress());
        try {
            return Optional.of(encode(header, handle(request, memory, pipeline, client), version));
        } catch (ApiException e) {
            return Optional.of(encode(header, request.getErrorResponse(e).data(), version));
        }
    }

    private ApiMessage handle(AbstractRequest any, Reservation memory, Pipeline pipeline, Roster.Client client)
            throws IOException, InterruptedException {
        return switch (any) {
            case ApiVersionsRequest _ -> Versions.describe(Errors.NONE);
            case MetadataRequest request -> metadata.describe(request);
            case FindCoordinatorRequest request -> metadata.findCoordinator(request.data());
            case CreateTopicsRequest request -> topics.create(request.data());
            case InitProducerIdRequest request -> producers.newProducerId(request.data());
            case ProduceRequest request -> producers.produce(request, pipeline);
            case FetchRequest request -> consumers.fetch(request.data(), memory);
            case ListOffsetsRequest request -> consumers.listOffsets(request.data());
            case JoinGroupRequest request -> coordinator.join(request, client);
            case SyncGroupRequest request -> coordinator.sync(request.data());
            case HeartbeatRequest request -> coordinator.heartbeat(request.data());
            case LeaveGroupRequest request -> coordinator.leave(request);
            case OffsetCommitRequest request -> offsets.commit(request.data());
            case OffsetFetchRequest request -> offsets.fetch(request.data());
            case DeleteTopicsRequest request -> topics.delete(request.data());
            case CreatePartitionsRequest request -> topics.addPartitions(request.data());
            case DescribeConfigsRequest request -> configs.describe(request.data());
            case AlterConfigsRequest request -> configs.replace(request.data());
            case IncrementalAlterConfigsRequest request -> configs.alter(request.data());
            case DeleteRecordsRequest request -> storage.deleteRecords(request.data());
            case DescribeLogDirsRequest request -> storage.describe(request.data());
            case ListGroupsRequest request -> groups.list(request.data());
            case DescribeGroupsRequest request -> groups.describe(request);
            case DeleteGroupsRequest request -> groups.delete(request.data());
            case OffsetDeleteRequest request -> groups.deleteOffsets(request.data());
            case SaslHandshakeRequest _ -> throw Errors.ILLEGAL_SASL_STATE.exception();
            default -> throw new IllegalStateException(any.apiKey() + " is listed, but has no handler");
        };
    }

    private static <T> T parse(Supplier<T> parser) throws ProtocolException {
        try {
            return parser.get();
        } catch (RuntimeException e) {
            throw new ProtocolException(
                    "Its request is malformed: " + requireNonNullElse(e.getMessage(), "it ends too early"));
        }
    }

    private static ByteBuffer encode(RequestHeader request, ApiMessage reply, short version) {
        ResponseHeader header = request.toResponseHeader();
        return RequestUtils.serialize(header.data(), header.headerVersion(), reply, version);
    }
}
