//SOURCES ../8e.java
//SOURCES CommandHandlers.java
//SOURCES Service.java

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import node.Json;
import node.Request;
import node.RpcError;
import node.ServesClients;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * One replica of a {@link Service}, on the Raft of stage 8e. Any node accepts a request, forwards it to the leader and
 * retries it. The session table applies it once, however many copies reach the log.
 */
public class ServiceNode extends MembershipNode implements ServesClients {
    /** Taking a large snapshot stops the heartbeats for longer than the stages' timeout. This one is etcd's. */
    private static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The name of every operation in the log, apart from the changes of members. Its argument is a {@link Call}. A
     * change to that record needs a new format number, so that no node misreads an old log.
     */
    private static final String OPERATION = "service call, format 1";

    /** @param timeMillis on the wall clock of the node that received the request. All replicas use this one reading. */
    private record Call(String type, JsonNode request, long timeMillis) {}

    /** What the session table remembers of a call: a reply or a refusal. A retry must get the same one. */
    private record Outcome(Optional<JsonNode> reply, Optional<Refusal> refusal) {
        static Outcome refused(int code, String text) {
            return new Outcome(Optional.empty(), Optional.of(new Refusal(code, text)));
        }
    }

    private record Refusal(int code, String text) {}

    private final Service service;
    private final Duration electionTimeout;

    /** @param service a new one, because the node rebuilds its state from the disk */
    public ServiceNode(Service service) {
        this(service, DEFAULT_ELECTION_TIMEOUT);
    }

    /** @param electionTimeout a follower waits between one and two times this long for its leader */
    @SuppressWarnings("this-escape") // The handlers run only after the node has started.
    public ServiceNode(Service service, Duration electionTimeout) {
        if (electionTimeout.compareTo(ELECTION_TIMEOUT) < 0) {
            throw new IllegalArgumentException("the election timeout must be at least " + ELECTION_TIMEOUT.toMillis()
                    + " ms, which is three heartbeats, but it is " + electionTimeout.toMillis() + " ms");
        }
        this.service = service;
        this.electionTimeout = electionTimeout;
        service.registrations.forEach(registration -> registration.accept(this));
        stateParts.addAll(service.stateParts); // Stage 8e declares this field, and keeps the members in it.
        whenInitialised(this::requireReadableLog);
    }

    /** The service replaces the key-value store, and may use the names {@code Read} and {@code Write} itself. */
    @Override
    void acceptKeyValueRequests() {}

    /** A real network lets clients send only these types, so they cannot send Raft's own messages. */
    @Override
    public List<String> clientRequestTypes() {
        return Stream.concat(service.handlers.types().stream(), Stream.of("status", "add_member", "remove_member"))
                .toList();
    }

    /** Runs each request of this type through the log. */
    final <M extends Record & Request<R>, R extends Record> void accept(Class<M> type) {
        Class<R> replyType = Json.replyOf(type);
        try {
            on(type, (M request) -> Json.fromTree(replyTo(request), replyType));
        } catch (IllegalStateException taken) { // The service has checked that its own types differ.
            throw new IllegalStateException(
                    "the node has a message of its own called " + type.getSimpleName()
                            + ". Give the service's request another name",
                    taken);
        }
    }

    private JsonNode replyTo(Record request) {
        knownLeader(); // Without this wait, execute would refuse every request during an election.
        var call = new Call(Json.typeOf(request.getClass()), CommandHandlers.toJson(request), now().toEpochMilli());
        Outcome outcome = Json.fromTree(execute(Operation.of(OPERATION, Json.toTree(call))), Outcome.class);
        if (outcome.refusal().isPresent()) {
            Refusal refusal = outcome.refusal().get();
            throw new RpcError(refusal.code(), refusal.text());
        }
        return outcome.reply().orElseThrow();
    }

    /** Awaits the end of an election. The new leader's first {@code AppendEntries} signals {@code applied}. */
    @Override
    String knownLeader() {
        // A follower takes up to two timeouts to notice that its leader is gone, and the election may take a third.
        applied.await(() -> leader != null, electionTimeout.multipliedBy(3));
        return super.knownLeader();
    }

    /** Lets the requests of a burst queue for room, where stage 8d would refuse them. */
    @Override
    void requireRoomInLog() {
        applied.await(() -> !isLogFull(), attemptTimeout());
        super.requireRoomInLog();
    }

    /** The simulator compares each outcome among the replicas, and {@link #saveState} lets it compare their states. */
    @Override
    Result apply(Operation operation) {
        Call call = callIn(lastApplied, operation);
        Record request = service.handlers.read(lastApplied, call.type(), call.request());
        service.advanceTo(Instant.ofEpochMilli(call.timeMillis()));
        JsonNode outcome = Json.toTree(outcomeOf(request));
        invariants.agree("the replicas' reply to " + call.type() + " at index " + lastApplied, outcome);
        return new Result(Result.Outcome.OK, outcome); // OK for a refusal too, which travels inside the value.
    }

    private Outcome outcomeOf(Record request) {
        try {
            JsonNode reply = Json.toTree(service.handlers.apply(request, this));
            return new Outcome(Optional.of(reply), Optional.empty());
        } catch (RpcError e) {
            return Outcome.refused(e.code(), e.getMessage());
        } catch (JacksonException e) { // The handler has run, so the session table must still get an outcome.
            return Outcome.refused(RpcError.CRASH, "cannot write the reply as JSON: " + e.getOriginalMessage());
        }
    }

    private static Call callIn(long index, Operation operation) {
        if (!operation.name().equals(OPERATION)) {
            throw CommandHandlers.unreadable(index, operation.name(), "it is not a call of a service");
        }
        return Json.fromTree(operation.arguments().getFirst(), Call.class);
    }

    /** Stops a node whose code does not fit its log at once, before it votes or writes. */
    private void requireReadableLog() {
        for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
            Optional<Command> command = log.get(index).command();
            if (command.isPresent() && Configuration.in(command.get()).isEmpty()) {
                Call call = callIn(index, command.get().operation());
                service.handlers.read(index, call.type(), call.request());
            }
        }
    }

    @Override
    List<KeyValueStore.Pair> saveState() {
        List<KeyValueStore.Pair> state = stateParts.save();
        // Stage 8d compares whole snapshots too. The simulator knows this name, and prints the usual causes.
        invariants.agree("the replicas' state at index " + lastApplied, state);
        return state;
    }

    @Override
    void restoreState(List<KeyValueStore.Pair> saved) {
        stateParts.restore(saved);
    }

    @Override
    Duration minElectionTimeout() {
        return electionTimeout;
    }

    /** Stage 8b makes three attempts for each request. Together, they then outlast an election. */
    @Override
    Duration attemptTimeout() {
        return electionTimeout;
    }

    /** A new member's round of catching up may include a large snapshot, so it gets longer than in stage 8e. */
    @Override
    Duration roundTimeout() {
        return electionTimeout;
    }

    /** Ten election timeouts, as in stage 8b. */
    @Override
    Duration quorumInterval() {
        return electionTimeout.multipliedBy(10);
    }
}
