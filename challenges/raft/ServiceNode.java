//SOURCES Checkpoints.java
//SOURCES GuardedNode.java
//SOURCES MajorityClock.java
//SOURCES Service.java
//SOURCES ServiceCall.java
//SOURCES ServiceMachine.java
//SOURCES SessionExpiry.java
//SOURCES Sessions.java

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import node.Json;
import node.Request;
import node.RpcError;
import node.ServesClients;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One replica of a {@link Service}, on the Raft of stage 8e. Any node accepts a request, forwards it to the leader and
 * retries it. The session table applies it once, however many copies reach the log.
 */
public class ServiceNode extends GuardedNode implements ServesClients {
    /** A real machine can stall for longer than the stages' timeout. This one is etcd's. */
    private static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(1);

    /** How often the replicas exchange their clocks and, while there are requests, their digests. */
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    /** A client's session begins with an index that was committed when it was opened. */
    private static final Pattern CLIENT_SESSION = Pattern.compile("(\\d{1,18})-\\w{1,20}");

    /** Raft needs only its machine. This field lets the simulator show the service's state. */
    private final Service service;

    private final ServiceMachine machine;
    private final MajorityClock clock;
    private final Checkpoints checkpoints;
    private final SessionExpiry expiry;

    /** @param service a new one, because the node rebuilds its state from the disk */
    public ServiceNode(Service service) {
        this(service, DEFAULT_ELECTION_TIMEOUT);
    }

    /** @param electionTimeout a follower waits at least this long for its leader, and longer if snapshots are slow */
    @SuppressWarnings("this-escape") // The handlers run only after the node has started.
    public ServiceNode(Service service, Duration electionTimeout) {
        if (electionTimeout.compareTo(ELECTION_TIMEOUT) < 0) {
            throw new IllegalArgumentException("the election timeout must be at least " + ELECTION_TIMEOUT.toMillis()
                    + " ms, which is three heartbeats, but it is " + electionTimeout.toMillis() + " ms");
        }
        super(service.machine, new Timeouts(electionTimeout));
        this.service = service;
        machine = service.machine;
        clock = new MajorityClock(this);
        checkpoints = new Checkpoints(this, machine);
        expiry = new SessionExpiry(sessions, machine.parts);

        on(Sessions.RaftSession.class, _ -> openSession());
        on(Sessions.RaftRequest.class, this::serveInSession);
        on(MajorityClock.ClockReading.class, clock::receive);
        on(ReplicaDigest.class, checkpoints.comparison::receive);
        machine.runOn(this);
        whenInitialised(() -> machine.handlers.requireReadable(log, ServiceNode::requestIn));
        every(REPORT_INTERVAL, clock::sendReading);
        every(REPORT_INTERVAL, this::appendCheckpointIfDue);
    }

    /** A real network lets clients send only these types, so they cannot send Raft's own messages. */
    @Override
    public List<String> clientRequestTypes() {
        Stream<String> ofNode = Stream.of("status", "add_member", "remove_member", "raft_session", "raft_request");
        return Stream.concat(machine.handlers.types().stream(), ofNode).toList();
    }

    // ---- The node that a client asks ----

    /** Runs each request of this type through the log, in a session that this node lends it. */
    final <M extends Record & Request<R>, R extends Record> void accept(Class<M> type) {
        Class<R> replyType = Json.replyOf(type);
        try {
            on(type, (M request) -> Json.fromTree(execute(callOf(request, recentCommitIndex(), 0)), replyType));
        } catch (IllegalStateException taken) { // The service has checked that its own types differ.
            throw new IllegalStateException(
                    "the node has a message of its own called " + type.getSimpleName()
                            + ". Give the service's request another name",
                    taken);
        }
    }

    private Sessions.RaftSessionOk openSession() {
        long index = recentCommitIndex();
        return new Sessions.RaftSessionOk(
                index + "-" + Long.toUnsignedString(random().nextLong(), Character.MAX_RADIX));
    }

    private Sessions.RaftRequestOk serveInSession(Sessions.RaftRequest envelope) {
        Matcher session = CLIENT_SESSION.matcher(envelope.session());
        if (!session.matches()) {
            throw new RpcError(RpcError.MALFORMED_REQUEST, "the session must be one that raft_session has returned");
        }
        String type = envelope.request().path("type").asString("");
        long checksum = Fingerprint.of(envelope.request()).hash();
        Operation call = callOf(read(envelope.request(), type), Long.parseLong(session.group(1)), checksum);
        knownLeader();
        Result result = submit(new Command(envelope.session(), envelope.sequence(), call));

        ObjectNode reply = Json.MAPPER.createObjectNode();
        reply.put("type", result.outcome() == Result.Outcome.OK ? machine.handlers.replyTypeOf(type) : "error");
        result.value().forEachEntry(reply::set);
        return new Sessions.RaftRequestOk(reply);
    }

    private Record read(JsonNode request, String type) {
        try {
            return Json.fromTree(request, machine.handlers.typeOf(type));
        } catch (JacksonException e) {
            throw new RpcError(RpcError.MALFORMED_REQUEST, "cannot read the " + type + ": " + e.getOriginalMessage());
        }
    }

    /** The leader fills in the time. */
    private static Operation callOf(Record request, long sentAfter, long checksum) {
        Operation operation = CommandHandlers.toOperation(request);
        return new ServiceCall(operation, Instant.EPOCH, Optional.of(sentAfter), checksum).toOperation();
    }

    private long recentCommitIndex() {
        knownLeader();
        return clock.highestCommitIndex();
    }

    /** Awaits the end of an election, instead of refusing the request. */
    @Override
    String knownLeader() {
        // A follower takes up to two timeouts to notice that its leader is gone, and the election may take a third.
        applied.await(
                () -> leader != null && clock.knows(leader), timeouts.election().multipliedBy(3));
        return super.knownLeader();
    }

    // ---- The leader ----

    @Override
    void startLeading() {
        super.startLeading();
        appendCheckpointIfDue();
    }

    private void appendCheckpointIfDue() {
        if (role == Role.LEADER) {
            checkpoints.appendIfDue();
        }
    }

    @Override
    Result propose(Command command) {
        if (role == Role.LEADER && !checkpoints.isConfirmed()) {
            applied.await(() -> role != Role.LEADER || isReadyToServe(), timeouts.attempt());
        }
        Optional<Instant> time = clock.now();
        if (role != Role.LEADER || !checkpoints.isConfirmed() || time.isEmpty()) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " is no leader that a majority agrees with");
        }
        ServiceCall call = ServiceCall.in(command).orElseThrow();
        if (mayHaveExpired(command, call)) {
            return Result.refusal(
                    RpcError.CRASH, "the session has expired, and an earlier copy may have taken effect. Open another");
        }
        if (sessions.hasMovedOn(command)) {
            return Result.refusal(
                    RpcError.CRASH, "the session has sent a later request, and this one may have taken effect before");
        }
        Operation withTime = call.at(time.get()).toOperation();
        Result result = super.propose(new Command(command.session(), command.sequence(), withTime));
        if (expiry.lastChecksumOf(command.session()) != call.checksum()) {
            return Result.refusal(
                    RpcError.MALFORMED_REQUEST, "another request has used this sequence number. Use a higher one");
        }
        return result;
    }

    private boolean isReadyToServe() {
        return checkpoints.isConfirmed() && clock.now().isPresent();
    }

    private boolean mayHaveExpired(Command command, ServiceCall call) {
        return call.sentAfter().isPresent()
                && expiry.mayHaveExpired(command.session(), call.sentAfter().get());
    }

    // ---- Every replica ----

    /** An operation that is neither Raft's nor a call has no handler, so a node that meets one stops. */
    private static Optional<Operation> requestIn(Command command) {
        if (Checkpoints.isCheckpoint(command) || Configuration.in(command).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(ServiceCall.in(command).map(ServiceCall::request).orElse(command.operation()));
    }

    @Override
    void applyNextEntry() {
        checkpoints.beginEntry(lastApplied + 1);
        super.applyNextEntry();
    }

    @Override
    void applyCommand(Command command) {
        Optional<ServiceCall> call = ServiceCall.in(command);
        if (call.isPresent()) {
            applyCall(command, call.get());
        } else if (Checkpoints.isCheckpoint(command)) {
            checkpoints.apply(command);
        } else {
            super.applyCommand(command);
        }
    }

    private void applyCall(Command command, ServiceCall call) {
        long secondBefore = machine.now().getEpochSecond();
        machine.advanceTo(call.time());
        boolean isCopy = sessions.resultOf(command).isPresent() || sessions.hasMovedOn(command);
        if (!isCopy && !mayHaveExpired(command, call)) {
            hints.label("applying", call.request().name()); // For the report on a handler that does not return
            super.applyCommand(new Command(command.session(), command.sequence(), call.request()));
            hints.label("applying", "");
            expiry.used(command.session(), lastApplied, machine.now(), call.checksum());
            checkpoints.ranRequest();
        }
        if (call.sentAfter().isPresent() && machine.now().getEpochSecond() > secondBefore) {
            expiry.removeIdleSessions(lastApplied, machine.now());
        }
    }

    /** This is an ordinary error, because a replica that had none would be found to differ. */
    final void overflowed(Operation request, StackOverflowError error) {
        checkpoints.overflows.add(lastApplied);
        List<StackTraceElement> top =
                Stream.of(error.getStackTrace()).distinct().limit(5).toList();
        log("the handler of " + request.name() + " overflowed the stack, at " + top);
    }
}
