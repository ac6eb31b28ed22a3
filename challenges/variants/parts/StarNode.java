import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Notice;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * Broadcast in a star that repairs itself and replaces a failed hub. A subclass provides the schedule.
 *
 * <p><b>Normal operation.</b> Leaves send {@link Gossip} to the hub, and the hub sends it to all leaves. No node
 * replies. Each message carries the sender's version vector, so it also acknowledges everything that the sender has
 * received.
 *
 * <p><b>Repair.</b> Every node regularly notes what it has, waits, and then checks that its neighbours have
 * acknowledged that much. It <i>probes</i> a neighbour that has not: it sends the same gossip as a request, and the
 * reply brings back whatever it lacks itself.
 *
 * <p><b>Failover.</b> A failed probe does not prove that the suspect is down, because the fault may lie with the prober
 * or with one link. So the prober asks a random node for an <i>indirect probe</i>. That helper probes both of them,
 * which carries values around a broken link. If only the prober replies and the suspect is the hub, the helper takes
 * over (see {@link HubElection}). The helper has just proved to be reachable, so no time is spent on candidates that
 * are down too.
 *
 * <p>Limits:
 *
 * <ul>
 *   <li>Every message in normal operation has the hub at one end, so the hub is a hot spot.
 *   <li>A hub that replies within two seconds is never replaced. If latencies vary by seconds, one fast and one slow
 *       reply can replace a healthy hub. That costs messages but loses no value.
 *   <li>If a round trip takes more than two seconds, nodes probe needlessly until the kernel has learned the longer
 *       timeout. If an acknowledgement takes longer than {@link #MAX_ACK_TIMEOUT}, they keep doing so.
 *   <li>A restarted node serves reads at once, and in an idle cluster it catches up only at its first check, a few
 *       seconds later. A rolling restart must wait that long after each node, because values are kept only in memory.
 * </ul>
 */
abstract class StarNode extends AntiEntropyNode {
    /** A needless probe costs only two messages, whereas a late one leaves a lost value missing for longer. */
    private static final Duration MAX_ACK_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Sent as a notice in normal operation. Sent as a request it is a probe, and the reply is the receiver's gossip.
     */
    record Gossip(int view, ReplicatedLog.Delta delta, Timing timing) implements Notice, Request<Gossip> {}

    /**
     * Lets leaves align their batches with the hub's. Only 3e-hardened.java uses it.
     *
     * @param waitedMillis how long the oldest value in the message has already waited for a batch
     * @param clockMillis a time on the leaf's clock. From a leaf: the current time. From the hub: when the leaf would
     *     have had to send in order to arrive at the start of the hub's latest round.
     */
    record Timing(long waitedMillis, long clockMillis) {
        static final Timing NONE = new Timing(0, 0);
    }

    /** Asks the receiver to probe a node that did not reply to the sender. */
    record IndirectProbe(String suspect) implements Notice {}

    /** Everything that nodes must agree on in the end: who the hub is, and which logs and values exist. */
    record Digest(int view, VersionVector version) {
        static final Digest EMPTY = new Digest(0, VersionVector.EMPTY);

        boolean isBehind(Digest other) {
            return view < other.view || !version.knowsAllLogsOf(other.version) || version.lacksEntriesOf(other.version);
        }
    }

    final HubElection election = new HubElection(this);

    /** The digest in the last message from each peer. It can go backwards, because a peer can restart. */
    private final Map<String, Digest> acknowledged = new HashMap<>();

    StarNode() {
        on(Gossip.class, (gossip, sender) -> {
            receiveGossip(gossip, sender);
            return gossipFor(sender);
        });
        on(IndirectProbe.class, (request, requester) -> {
            probeOnBehalfOf(requester, request.suspect());
        });
        every(Duration.ZERO, this::compareWithNextLeafWhenIdle);
    }

    /** Called when a client has added a new value to the replica. */
    abstract void onClientValue();

    /** Called when a node other than the hub has brought new values, which the rest of the star may lack. */
    abstract void onValuesToForward(Timing timing);

    /** Returns the timing to put in a message to {@code peer}. */
    Timing timingFor(String peer) {
        return Timing.NONE;
    }

    /** Called with the timing in every message received. */
    void onTiming(Timing timing, String sender) {}

    @Override
    final void broadcast(JsonNode value) {
        if (!replica.values().contains(value)) {
            replica.append(value);
            onClientValue();
        }
    }

    final List<String> neighbours() {
        return election.isHub() ? peers() : List.of(election.hub());
    }

    final Digest digest() {
        return new Digest(election.view(), replica.version());
    }

    /** Sends {@code peer} everything that it has not acknowledged, and expects no reply. */
    final void sendGossip(String peer) {
        send(peer, gossipFor(peer));
    }

    /**
     * Starts a check of the neighbours' acknowledgements. A subclass must call this regularly. Each check is a task of
     * its own, because on a slow network one check is still waiting when the next is due.
     *
     * @param ackDelay how much longer than a round trip an acknowledgement may take because it waits for a batch
     */
    final void startCheck(Duration ackDelay) {
        go(() -> checkAcknowledgements(ackDelay));
    }

    private Gossip gossipFor(String peer) {
        // Leaves rarely hear from each other. Assuming that another leaf has what the hub has avoids sending it all
        // values.
        var estimate = acknowledged.getOrDefault(peer, acknowledgedBy(election.hub()));
        return new Gossip(election.view(), replica.deltaSince(estimate.version()), timingFor(peer));
    }

    private Digest acknowledgedBy(String peer) {
        return acknowledged.getOrDefault(peer, Digest.EMPTY);
    }

    private void receiveGossip(Gossip gossip, String sender) {
        var senderDigest = new Digest(gossip.view(), gossip.delta().version());
        acknowledged.put(sender, senderDigest);
        election.observe(gossip.view());
        boolean hasNewValues = replica.merge(gossip.delta());
        onTiming(gossip.timing(), sender);
        if (hasNewValues && !sender.equals(election.hub())) {
            onValuesToForward(gossip.timing());
        }
        if (digest().isBehind(senderDigest)) {
            // The sender left out values that this node lacks. A probe tells it where to start.
            go(() -> repair(sender));
        }
    }

    /**
     * Repairs each neighbour that does not acknowledge this node's current state in time. Merely hearing from a
     * neighbour is not enough: behind a one-way partition, a hub keeps sending but receives nothing.
     */
    private void checkAcknowledgements(Duration ackDelay) {
        var expected = digest();
        sleep(ackTimeout().plus(ackDelay));
        for (var neighbour : neighbours()) {
            if (acknowledgedBy(neighbour).isBehind(expected)) {
                go(() -> repair(neighbour));
            }
        }
    }

    /** A leaf waits as long as its hub may take to reply. The hub waits as long as a typical leaf may take. */
    private Duration ackTimeout() {
        var timeout = election.isHub() ? medianTimeout(Gossip.class) : timeout(election.hub(), Gossip.class);
        return timeout.compareTo(MAX_ACK_TIMEOUT) < 0 ? timeout : MAX_ACK_TIMEOUT;
    }

    /**
     * Covers a hub that crashed after sending a batch to only some leaves. To the leaves that looks like an idle
     * cluster, so none of them would probe. But somewhere in the ring of leaves, one that has the batch is next to one
     * that does not. The leaf that learns the values forwards them to the hub, gets no acknowledgement, and starts the
     * failover. This costs two messages per leaf each time the cluster becomes idle.
     */
    private void compareWithNextLeafWhenIdle() {
        var before = digest();
        sleep(IDLE_PERIOD);
        var nextLeaf = election.nextLeaf();
        boolean wasIdle = before.equals(digest());
        if (wasIdle) {
            if (!nextLeaf.equals(id()) && !before.equals(acknowledgedBy(nextLeaf))) {
                repair(nextLeaf);
            }
        } else if (!election.isHub()) {
            // That leaf has been receiving from the hub too, so the hub's digest is now the better estimate.
            acknowledged.remove(nextLeaf);
        }
    }

    /** Probes {@code peer}, and asks a random node for help if it does not reply. */
    private void repair(String peer) {
        boolean replied = probe(peer);
        if (!replied) {
            var helper = peers().get(random().nextInt(peers().size()));
            send(helper, new IndirectProbe(peer));
        }
    }

    private void probeOnBehalfOf(String requester, String suspect) {
        // If neither replies, the network may just be slow, so the hub stays. The suspect is probed in either case,
        // because the requester's values may have arrived even though its reply did not.
        boolean requesterReplied = probe(requester);
        boolean suspectReplied = probe(suspect);
        if (requesterReplied && !suspectReplied && suspect.equals(election.hub())) {
            election.becomeHub();
        }
    }

    /** Exchanges missing values with {@code peer}, and returns whether it replied in time. */
    private boolean probe(String peer) {
        // The timeout ignores the hub's own round trips. Otherwise a hub that falls further and further behind would
        // teach its leaves to wait longer and longer.
        var timeout = timeoutOfOthers(election.hub(), Gossip.class);
        try {
            var reply = rpc(peer, gossipFor(peer), timeout);
            receiveGossip(reply, peer);
            return true;
        } catch (RpcError e) {
            return false;
        }
    }
}
