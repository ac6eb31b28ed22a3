package broker.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.BrokerStatus;
import broker.api.Names;
import broker.api.TopicSettings;
import broker.membership.Membership;
import broker.membership.Peer;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells clients which broker to use. Unlike HTTP, Kafka's protocol forwards nothing: a client goes to the leader. */
final class MetadataHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataHandler.class);
    private static final Pattern NUMBERED_NAME = Pattern.compile("n(0|[1-9][0-9]{0,8})");
    private static final int NO_BROKER = -1;

    private final BrokerCore core;
    private final Membership membership;
    private final Set<String> reportedWithoutPort = ConcurrentHashMap.newKeySet();

    MetadataHandler(BrokerCore core, Membership membership) {
        this.core = core;
        this.membership = membership;
    }

    /** @throws IOException if this broker knows nothing yet, so that the client asks another */
    MetadataResponseData describe(MetadataRequest request) throws IOException {
        Map<String, Errors> topics = request.isAllTopics() ? new TreeMap<>() : lookUp(request);
        BrokerStatus status = core.status();
        if (!status.ready() && status.partitions().isEmpty()) {
            throw new IOException("this broker has not joined its cluster yet");
        }
        if (request.isAllTopics()) {
            status.partitions().forEach(partition -> topics.put(partition.id().topic(), Errors.NONE));
        }
        Set<String> live = liveBrokers(status);
        var reply = new MetadataResponseData()
                .setClusterId(status.self().clusterId().orElse(null))
                .setControllerId(reachableId(status.controller()));
        live.forEach(nodeId -> addressOf(nodeId).ifPresent(reply.brokers()::add));
        topics.forEach((name, error) -> {
            var topic = new MetadataResponseTopic().setName(name).setErrorCode(error.code());
            for (BrokerStatus.Partition partition : status.partitions()) {
                if (partition.id().topic().equals(name)) {
                    topic.setErrorCode(Errors.NONE.code());
                    topic.partitions().add(describe(partition, live));
                }
            }
            reply.topics().add(topic);
        });
        return reply;
    }

    /** Stops asking the cluster after one timeout, because each unknown topic would take as long again. */
    private Map<String, Errors> lookUp(MetadataRequest request) {
        var topics = new LinkedHashMap<String, Errors>();
        Errors last = Errors.NONE;
        for (String name : request.topics()) {
            if (last != Errors.LEADER_NOT_AVAILABLE) {
                last = findOrCreate(name, request.allowAutoTopicCreation());
            }
            topics.put(name, last);
        }
        return topics;
    }

    private Errors findOrCreate(String name, boolean mayCreate) {
        if (!Names.isValid(name)) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        try {
            if (core.topic(name).isPresent()) {
                return Errors.NONE;
            }
            if (!mayCreate) {
                return Errors.UNKNOWN_TOPIC_OR_PARTITION;
            }
            core.createTopic(name, TopicSettings.DEFAULT);
            return Errors.NONE;
        } catch (BrokerException e) {
            return e.kind() == Kind.INVALID ? Errors.POLICY_VIOLATION : Errors.LEADER_NOT_AVAILABLE;
        }
    }

    /** Includes the leaders, because gossip may wrongly have declared one dead. */
    private Set<String> liveBrokers(BrokerStatus status) {
        var live = new TreeSet<String>();
        membership.peers().forEach(peer -> live.add(peer.nodeId()));
        status.controller().ifPresent(live::add);
        status.partitions().forEach(partition -> partition.leader().ifPresent(live::add));
        return live;
    }

    /** Raft has no set of in-sync replicas, so the live replicas stand in for it. */
    private MetadataResponsePartition describe(BrokerStatus.Partition partition, Set<String> live) {
        int leader = reachableId(partition.leader());
        Errors error = leader == NO_BROKER ? Errors.LEADER_NOT_AVAILABLE : Errors.NONE;
        var reply = new MetadataResponsePartition()
                .setPartitionIndex(partition.id().partition())
                .setLeaderId(leader)
                .setErrorCode(error.code());
        for (String replica : partition.replicas()) {
            reply.replicaNodes().add(idOf(replica));
            if (live.contains(replica)) {
                reply.isrNodes().add(idOf(replica));
            } else {
                reply.offlineReplicas().add(idOf(replica));
            }
        }
        return reply;
    }

    /** The controller coordinates every group. */
    FindCoordinatorResponseData findCoordinator(FindCoordinatorRequestData request) {
        if (request.keyType() != FindCoordinatorRequest.CoordinatorType.GROUP.id()) {
            return new FindCoordinatorResponseData()
                    .setNodeId(NO_BROKER)
                    .setErrorCode(ErrorCodes.NO_TRANSACTIONS.code())
                    .setErrorMessage("This broker does not support transactions.");
        }
        MetadataResponseBroker controller = core.status()
                .controller()
                .flatMap(this::addressOf)
                .orElseThrow(Errors.COORDINATOR_NOT_AVAILABLE::exception);
        return new FindCoordinatorResponseData()
                .setNodeId(controller.nodeId())
                .setHost(controller.host())
                .setPort(controller.port());
    }

    private int reachableId(Optional<String> nodeId) {
        return nodeId.flatMap(this::addressOf)
                .map(MetadataResponseBroker::nodeId)
                .orElse(NO_BROKER);
    }

    private Optional<MetadataResponseBroker> addressOf(String nodeId) {
        Optional<Peer> serving =
                membership.lastKnown(nodeId).filter(peer -> peer.kafkaPort().isPresent());
        if (serving.isEmpty() && membership.lastKnown(nodeId).isPresent()) {
            reportMissingPort(nodeId);
        }
        return serving.map(peer -> new MetadataResponseBroker()
                .setNodeId(idOf(nodeId))
                .setHost(URI.create(peer.url()).getHost())
                .setPort(peer.kafkaPort().getAsInt()));
    }

    private void reportMissingPort(String nodeId) {
        boolean isFirstTime = reportedWithoutPort.add(nodeId);
        if (isFirstTime) {
            LOG.warn(
                    "{} has no Kafka port, so Kafka clients wait in vain for what it leads. Restart it with"
                            + " --kafka-port.",
                    nodeId);
        }
    }

    /** Kafka numbers its brokers. So n2 becomes 2, and any other kind of name becomes its hash. */
    private static int idOf(String nodeId) {
        if (NUMBERED_NAME.matcher(nodeId).matches()) {
            return Integer.parseInt(nodeId.substring(1));
        }
        return Utils.toPositive(Utils.murmur2(nodeId.getBytes(UTF_8)));
    }
}
