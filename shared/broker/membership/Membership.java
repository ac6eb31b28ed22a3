package broker.membership;

import broker.api.FatalException;
import broker.api.LiveMembers;
import broker.api.LiveMembers.Member;
import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import java.net.DatagramSocket;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Knows which brokers are alive and where they are, through ScaleCube's implementation of SWIM.
 *
 * <p>Each broker pings one peer per probe interval. If neither it nor the peers that it asks for help get a reply, it
 * gossips a suspicion. A suspect that does not object in time is declared dead. That can be wrong, so nothing that
 * protects data depends on it.
 *
 * <p>The cluster's id is ScaleCube's <i>namespace</i>, so a broker ignores all gossip about the members of another
 * cluster. A broker without data first learns that id from its {@link Seeds}.
 */
public final class Membership implements LiveMembers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final int GOSSIP_FANOUT = 3;

    private final UdpTransport transport;
    private final String url;
    private final Optional<String> kafkaAddress;
    private final Profile profile;
    private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("metadata-timer").daemon().factory());

    /** By ScaleCube's member id, which is new after each restart: two incarnations of a broker can overlap here. */
    private final Map<String, Peer> alive = new LinkedHashMap<>();

    /** By node id. A broker that was wrongly declared dead may still lead a partition. */
    private final Map<String, Peer> lastKnown = new HashMap<>();

    private volatile Cluster cluster; // null until this broker knows its cluster
    private volatile Peer self;
    private volatile long reportedLoad;

    public Membership(DatagramSocket socket, String url, Optional<String> kafkaAddress, Profile profile) {
        this.transport = new UdpTransport(socket);
        this.url = url;
        this.kafkaAddress = kafkaAddress;
        this.profile = profile;
    }

    /**
     * Starts to gossip what {@code state} returns. Does not wait for the seeds, which may not be running yet.
     *
     * @param onFatal called if this broker has no cluster, and its seeds belong to different ones
     */
    public void join(List<String> addresses, Supplier<Member> state, Consumer<FatalException> onFatal) {
        reportedLoad = state.get().storedBytes();
        self = describe(state.get());
        var seeds = new Seeds(addresses, transport, clusterId -> gossip(addresses, clusterId, state), onFatal);
        transport.listen().subscribe(seeds::receive);
        self.member().clusterId().ifPresent(seeds::choose);
        transport.startReceiving();
        timers.scheduleWithFixedDelay(seeds::ask, 0, Seeds.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void gossip(List<String> seeds, String clusterId, Supplier<Member> state) {
        if (timers.isShutdown()) {
            return;
        }
        ClusterImpl swim = configure(seeds, clusterId);
        cluster = swim;
        // Throws if the start has already failed.
        swim.start().toFuture().getNow(swim);

        every(profile.load, () -> measureLoad(state.get()));
        every(profile.metadata, () -> publish(describe(state.get())));
    }

    private ClusterImpl configure(List<String> seeds, String clusterId) {
        return new ClusterImpl()
                .membership(config -> config.seedMembers(seeds)
                        .namespace(clusterId)
                        .syncInterval(millis(profile.sync))
                        .syncTimeout(millis(profile.sync)))
                .failureDetector(config -> config.pingInterval(millis(profile.probe)))
                .gossip(config -> config.gossipInterval(millis(profile.gossip)))
                .gossip(config -> config.gossipFanout(GOSSIP_FANOUT))
                .transport(config -> config.transportFactory(unused -> transport))
                .config(config -> config.metadataCodec(new JsonCodec()))
                .config(config -> config.metadata(JsonCodec.toJson(self)))
                .handler(unused -> new Listener());
    }

    /** Returns the other brokers that seem to be alive, including those that have yet to join. */
    @Override
    public List<Member> get() {
        return others().stream().map(Peer::member).toList();
    }

    /** Returns this broker and the other live brokers, by node id. */
    public List<Peer> peers() {
        return Stream.concat(Stream.of(self), others().stream())
                .sorted(Comparator.comparing(Peer::nodeId))
                .toList();
    }

    public Optional<String> urlOf(String nodeId) {
        return lastKnown(nodeId).map(Peer::url);
    }

    /** Returns what a broker of this cluster last published, even if it seems to be dead. */
    public synchronized Optional<Peer> lastKnown(String nodeId) {
        if (nodeId.equals(self.nodeId())) {
            return Optional.of(self);
        }
        return Optional.ofNullable(lastKnown.get(nodeId));
    }

    public Profile profile() {
        return profile;
    }

    public long sentBytes() {
        return transport.sentBytes();
    }

    /** Announces that this broker is leaving, and allows one round of gossip for the announcement. */
    @Override
    public void close() {
        timers.shutdownNow();
        if (cluster == null) {
            transport.stop().block();
            return;
        }
        cluster.shutdown();
        if (!others().isEmpty()) {
            cluster.onShutdown()
                    .timeout(profile.gossip.plusMillis(100), Mono.empty())
                    .block();
        }
    }

    /** Returns one peer per node id. Of two brokers with the same id, the first keeps it. */
    private synchronized List<Peer> others() {
        var byNodeId = new LinkedHashMap<String, Peer>();
        for (Peer peer : alive.values()) {
            if (!peer.nodeId().equals(self.nodeId())) {
                byNodeId.putIfAbsent(peer.nodeId(), peer);
            }
        }
        return List.copyOf(byNodeId.values());
    }

    private Peer describe(Member now) {
        return new Peer(url, kafkaAddress, new Member(now.nodeId(), now.raftAddress(), now.clusterId(), reportedLoad));
    }

    private void measureLoad(Member now) {
        reportedLoad = now.storedBytes();
    }

    /** Each publication is gossiped to every peer, and every peer then fetches the record from this broker. */
    private void publish(Peer current) {
        if (profile.publishesUnchangedMetadata() || !current.equals(self)) {
            self = current;
            cluster.updateMetadata(JsonCodec.toJson(current)).onErrorComplete().subscribe();
        }
    }

    private synchronized void onAlive(String memberId, Peer peer) {
        boolean isNew = !alive.containsKey(memberId);
        if (isNew && peer.nodeId().equals(self.nodeId())) {
            LOG.warn("The broker at {} is also named {}. Give each its own --node-id.", peer.url(), peer.nodeId());
        } else if (isNew) {
            LOG.info("{} is alive at {}.", peer.nodeId(), peer.url());
        }
        alive.put(memberId, peer);
        peers().forEach(live -> lastKnown.put(live.nodeId(), live));
    }

    private synchronized void onGone(String memberId, String how) {
        Peer peer = alive.remove(memberId);
        if (peer != null && others().stream().noneMatch(other -> other.nodeId().equals(peer.nodeId()))) {
            LOG.info("{} at {} {}.", peer.nodeId(), peer.url(), how);
        }
    }

    private void every(Duration interval, Runnable task) {
        timers.scheduleWithFixedDelay(task, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }

    private final class Listener implements ClusterMessageHandler {
        @Override
        public void onMembershipEvent(MembershipEvent event) {
            String memberId = event.member().id();
            if (event.isLeaving()) {
                onGone(memberId, "has left");
            } else if (event.isRemoved()) {
                onGone(memberId, "does not reply, and is presumed dead");
            } else if (event.newMetadata() != null) {
                onAlive(memberId, JsonCodec.toPeer(event.newMetadata()));
            }
        }
    }
}
