package sim.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import node.RpcError;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Act;
import sim.fault.Chance;
import sim.fault.Cut;
import sim.fault.Fault;

/**
 * Makes a leader lose a backlog and lead again, and then gives it the old messages about that backlog. This needs no
 * hints and no names: the leader is the busiest sender once clients are served.
 */
final class ReturningLeader implements Network.Interceptor {
    static final Set<Fault> KINDS = Set.of(Fault.PARTITION, Fault.LOSS, Fault.DUPLICATION);

    /** Some leaders step down within seconds, and others take that long to be elected. */
    private static final List<Duration> BACKLOG_LENGTHS = List.of(Duration.ofSeconds(2), Duration.ofSeconds(5));

    private static final Duration REPLAY_LENGTH = Duration.ofMillis(500);

    /** A repeated request makes a correct leader send, which causes more repeats. Without a limit, that is a flood. */
    private static final int MAX_REPEATS_PER_PHASE = 300;

    private enum Phase {
        /** The network is whole, until some node leads. */
        WAITING,
        /** The leader reaches only its partner, and both store entries that cannot be committed. */
        BACKLOG,
        /** The other nodes elect a successor. */
        TAKEOVER,
        /** The leader joins them, and loses its backlog. The partner keeps its copy. */
        OVERWRITE,
        /** Only the leader reaches a majority, so it is elected again. The partner gets its old messages. */
        RETURN,
        /** The leader reaches only its next partner, and gets the old messages of the previous one. */
        REPLAY
    }

    private final RecurringFault.Context context;
    private final Engine engine;
    private final RandomGenerator random;
    private final List<Departure> toPartner = new ArrayList<>();
    private final List<Departure> backlogReplies = new ArrayList<>();
    private final List<Departure> returnReplies = new ArrayList<>();
    private Phase phase = Phase.WAITING;
    private long phaseEndNanos;
    private int repeats;
    private Optional<Act> cut = Optional.empty();

    /** Counts from the phase's first result for a client, because candidates send many messages too. */
    private Optional<Hubs> hubs = Optional.empty();

    private String leader;
    private String partner;
    private String nextPartner;
    private String successor;

    ReturningLeader(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("returning leader", engine.loop()::nanoTime);
    }

    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (context.isOver() || engine.currentNodeIds().size() < 3) {
            return false;
        }
        if (departure.timeNanos() >= phaseEndNanos) {
            timeOut();
        } else if (isResultForClient(envelope)) {
            served(envelope.src());
        } else if (!envelope.involvesClient() && engine.nodeIds().contains(envelope.src())) {
            keepAndRepeat(departure);
            hubs.ifPresent(counts -> counts.countMessageFrom(envelope.src()));
            hubs.flatMap(Hubs::takeNext).ifPresent(this::leads);
        }
        return phase == Phase.REPLAY
                && envelope.src().equals(partner)
                && envelope.dest().equals(leader)
                && lose(departure);
    }

    /** A new message from the partner would correct the old ones, and a cut would stop those too. */
    private boolean lose(Departure departure) {
        Act loss = departure.fault(Fault.LOSS, List.of());
        if (context.faults().omitted().contains(loss)) {
            return false;
        }
        engine.network().apply(departure, loss);
        return true;
    }

    /** Each operation that the next phase waits for brings the log closer to the length of the backlog. */
    private boolean isResultForClient(Envelope envelope) {
        int code = envelope.message().body().path("code").asInt(0);
        boolean isRejection = code == RpcError.KEY_DOES_NOT_EXIST || code == RpcError.PRECONDITION_FAILED;
        return AimedFaults.isSuccessForClient(envelope, engine) || (envelope.involvesClient() && isRejection);
    }

    private void served(String node) {
        if (hubs.isEmpty() && (phase != Phase.OVERWRITE || node.equals(leader))) {
            hubs = Optional.of(new Hubs(engine.currentNodeIds().size()));
        }
    }

    private void leads(String node) {
        switch (phase) {
            case WAITING -> {
                leader = node;
                beginRound(drawPartner());
            }
            case TAKEOVER -> enter(Phase.OVERWRITE);
            case OVERWRITE -> {
                successor = node.equals(leader) ? null : node;
                enter(Phase.RETURN);
            }
            case RETURN -> {
                nextPartner = drawPartner();
                enter(Phase.REPLAY);
            }
            default -> {}
        }
    }

    private void timeOut() {
        switch (phase) {
            case BACKLOG -> enter(Phase.TAKEOVER);
            case REPLAY -> beginRound(nextPartner);
            default -> enter(Phase.WAITING);
        }
    }

    private String drawPartner() {
        return Chance.oneOf(
                engine.currentNodeIds().stream().filter(node -> !isOfPair(node)).toList(), random);
    }

    private boolean isOfPair(String node) {
        return node.equals(leader) || node.equals(partner);
    }

    private void beginRound(String follower) {
        partner = follower;
        successor = null;
        List.of(toPartner, backlogReplies, returnReplies).forEach(List::clear);
        enter(Phase.BACKLOG);
    }

    private void keepAndRepeat(Departure departure) {
        Envelope envelope = departure.envelope();
        if (!isOfPair(envelope.src()) || !isOfPair(envelope.dest())) {
            return;
        }
        boolean isFromLeader = envelope.src().equals(leader);
        if (phase == Phase.BACKLOG) {
            (isFromLeader ? toPartner : backlogReplies).add(departure);
        } else if (phase == Phase.RETURN && isFromLeader) {
            repeatOneOf(toPartner);
        } else if (phase == Phase.RETURN) {
            returnReplies.add(departure);
        } else if (phase == Phase.REPLAY && isFromLeader) {
            repeatOneOf(backlogReplies);
            repeatOneOf(returnReplies);
        }
    }

    private void repeatOneOf(List<Departure> messages) {
        if (!messages.isEmpty() && repeats < MAX_REPEATS_PER_PHASE) {
            repeats++;
            context.repeat(Chance.oneOf(messages, random));
        }
    }

    private void enter(Phase next) {
        Duration length = switch (next) {
            case BACKLOG -> Chance.oneOf(BACKLOG_LENGTHS, random);
            case REPLAY -> REPLAY_LENGTH;
            default -> context.faults().interval();
        };
        phase = next;
        repeats = 0;
        phaseEndNanos = engine.loop().nanoTime() + length.toNanos();
        hubs = Optional.empty();
        cut.ifPresent(context.nemesis()::end);
        cut = Optional.of(new Act(Fault.PARTITION, engine.loop().nanoTime(), cutOfPhase()))
                .filter(act ->
                        next != Phase.WAITING && !context.faults().omitted().contains(act));
        cut.ifPresent(context.nemesis()::begin);
    }

    private Cut cutOfPhase() {
        var deafTo = new TreeMap<String, Set<String>>();
        for (String receiver : engine.currentNodeIds()) {
            var senders = new TreeSet<>(engine.currentNodeIds());
            senders.removeIf(sender -> sender.equals(receiver) || reaches(sender, receiver));
            deafTo.put(receiver, senders);
        }
        return new Cut(deafTo);
    }

    private boolean reaches(String sender, String receiver) {
        List<String> ends = List.of(sender, receiver);
        return switch (phase) {
            case WAITING -> true;
            case BACKLOG -> isOfPair(sender) && isOfPair(receiver);
            case TAKEOVER -> !isOfPair(sender) && !isOfPair(receiver);
            case OVERWRITE -> !ends.contains(partner);
            case RETURN -> ends.contains(leader) && (successor == null || !ends.contains(successor));
            case REPLAY -> ends.contains(leader) && (ends.contains(nextPartner) || ends.contains(partner));
        };
    }
}
