package broker.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.Names;
import broker.api.TopicSettings;
import broker.membership.Membership;
import broker.membership.Peer;
import java.io.IOException;
import java.time.Duration;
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

    /** Long enough for an election, because some clients give up when all their connections close. */
    private static final Duration QUORUM_WAIT = Duration.ofSeconds(3);

    private static final Duration QUORUM_POLL_INTERVAL = Duration.ofMillis(100);

    private final BrokerCore core;
    private final Membership membership;
    private final Set<String> reportedWithoutPort = ConcurrentHashMap.newKeySet();

    MetadataHandler(BrokerCore core, Membership membership) {
        this.core = core;
        this.membership = membership;
    }

    /**
     * A client replaces its list of brokers with each reply, so a broker that is cut off must not give one.
     *
     * @throws IOException if this broker has no contact with a majority, so that the client asks another
     */
    void requireQuorum() throws IOException, InterruptedException {
        for (long polls = QUORUM_WAIT.dividedBy(QUORUM_POLL_INTERVAL); !hasQuorum(core.status()); polls--) {
            if (polls == 0) {
                throw new IOException("this broker cannot reach a majority of the brokers");
            }
            Thread.sleep(QUORUM_POLL_INTERVAL);
        }
    }

    /** After a restart, Raft can be ready before gossip has delivered the other brokers' addresses. */
    private boolean hasQuorum(BrokerStatus status) {
        Set<String> live = liveBrokers(status);
        long known = live.stream()
                .map(membership::lastKnown)
                .filter(Optional::isPresent)
                .count();
        return status.ready()
                && live.contains(status.self().nodeId())
                && known > status.brokers().size() / 2;
    }

    MetadataResponseData describe(MetadataRequest request) {
        Map<String, Errors> topics = request.isAllTopics() ? new TreeMap<>() : lookUp(request);
        BrokerStatus status = core.status();
        if (request.isAllTopics()) {
            status.partitions().forEach(partition -> topics.put(partition.id().topic(), Errors.NONE));
        }
        Set<String> live = liveBrokers(status);
        var reply = new MetadataResponseData()
                .setClusterId(status.self().clusterId().orElse(null))
                .setControllerId(reachableId(status.controller()));
        if (request.data().includeClusterAuthorizedOperations()) {
            reply.setClusterAuthorizedOperations(Operations.ON_CLUSTER);
        }
        live.forEach(nodeId -> addressOf(nodeId).ifPresent(reply.brokers()::add));
        topics.forEach((name, error) -> {
            var topic = new MetadataResponseTopic().setName(name).setErrorCode(error.code());
            if (error == Errors.NONE) {
                topic.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()); // in case it has just been deleted
            }
            if (request.data().includeTopicAuthorizedOperations()) {
                topic.setTopicAuthorizedOperations(Operations.ON_TOPIC);
            }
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

    /** Each topic gets its own result, unless the cluster has timed out: each unknown topic would take as long again. */
    private Map<String, Errors> lookUp(MetadataRequest request) {
        var topics = new LinkedHashMap<String, Errors>();
        request.topics().forEach(name -> topics.put(name, Errors.LEADER_NOT_AVAILABLE));
        for (String name : request.topics()) {
            try {
                topics.put(name, findOrCreate(name, request.allowAutoTopicCreation()));
            } catch (BrokerException timedOut) {
                break;
            }
        }
        return topics;
    }

    /** @throws BrokerException if the failure is the cluster's, and not this topic's */
    private Errors findOrCreate(String name, boolean mayCreate) throws BrokerException {
        if (!Names.isValid(name)) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        if (core.topic(name).isPresent()) {
            return Errors.NONE;
        }
        if (!mayCreate) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        try {
            core.createTopic(name, TopicSettings.DEFAULT);
            return Errors.NONE;
        } catch (BrokerException e) {
            return switch (e.kind()) {
                case UNAVAILABLE, OUTCOME_UNKNOWN -> throw e;
                case INVALID -> Errors.POLICY_VIOLATION;
                case DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
                default -> Errors.LEADER_NOT_AVAILABLE; // The client asks again.
            };
        }
    }

    /** The controller decides, so all brokers give the same list. Gossip would take up to minutes to notice a crash. */
    private static Set<String> liveBrokers(BrokerStatus status) {
        var live = new TreeSet<>(status.brokers());
        live.removeAll(status.offline());
        return live;
    }

    /** A client may reach a leader that this broker does not, so a report counts while a majority is there to back it. */
    private static Optional<String> leaderOf(BrokerStatus.Partition partition, Set<String> live) {
        boolean hasMajority =
                partition.replicas().stream().filter(live::contains).count()
                        > partition.replicas().size() / 2;
        if (!hasMajority && !partition.moving()) {
            return Optional.empty();
        }
        return partition.leader().or(partition::reportedLeader).filter(live::contains);
    }

    /** Raft has no set of in-sync replicas, so the live replicas stand in for it. */
    private MetadataResponsePartition describe(BrokerStatus.Partition partition, Set<String> live) {
        int leader = reachableId(leaderOf(partition, live));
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
        Optional<String> serving = membership.lastKnown(nodeId).flatMap(Peer::kafkaAddress);
        if (serving.isEmpty() && membership.lastKnown(nodeId).isPresent()) {
            reportMissingPort(nodeId);
        }
        return serving.map(address -> new MetadataResponseBroker()
                .setNodeId(idOf(nodeId))
                .setHost(Utils.getHost(address))
                .setPort(Utils.getPort(address)));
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
