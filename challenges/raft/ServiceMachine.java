//SOURCES ServiceNode.java
//SOURCES CommandHandlers.java
//SOURCES ReplicaDigest.java
//SOURCES SnapshotCheck.java

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import node.Json;
import node.Request;
import node.RpcError;
import tools.jackson.core.JacksonException;

/** A {@link Service} as a state machine: its handlers, its time, and its checked snapshots. */
final class ServiceMachine implements StateMachine {
    /**
     * The name of the time in a snapshot. No record has a name that begins with #, and it sorts before all of them, so
     * the time is restored first.
     */
    private static final String TIME_PART = "#time, format 1";

    /** In a unit test, each call pays for checking this many values. So a large state is checked less often. */
    private static final int VALUES_PER_CALL = 100;

    /** A change to this record needs a new format number in {@link #TIME_PART}. */
    private record SavedTime(Instant time) {}

    final CommandHandlers handlers = new CommandHandlers();
    final StateParts parts = new StateParts();

    private final Service service;

    /** The node is created after its service, so it runs these later, to accept each type of request. */
    private final List<Consumer<ServiceNode>> registrations = new ArrayList<>();

    private Instant time = Instant.EPOCH;

    /** Null until the service's constructor has certainly ended. */
    private SnapshotCheck snapshots;

    /** Null in a unit test. */
    private ServiceNode owner;

    private long uncheckedCalls;

    /** By what they are the hash of, such as "`id` in the replies to add", for the requests since the last digest. */
    private final Map<String, Long> replyHashes = new TreeMap<>();

    ServiceMachine(Service service) {
        this.service = service;
        parts.add(TIME_PART, SavedTime.class, () -> new SavedTime(time), saved -> time = saved.time());
    }

    <M extends Record & Request<R>, R extends Record> void addHandler(Class<M> type, Function<M, R> handler) {
        handlers.add(type, handler);
        registrations.add(node -> node.accept(type));
    }

    <S extends Record> void addPart(Class<S> type, Supplier<S> save, Consumer<S> restore) {
        if (parts.has(Json.typeOf(type))) {
            throw new IllegalStateException(type.getSimpleName() + " is in snapshots already. Use another record");
        }
        parts.add(Json.typeOf(type), type, save, restore);
    }

    void runOn(ServiceNode node) {
        if (snapshots != null) {
            throw new IllegalArgumentException("this " + service.getClass().getSimpleName()
                    + " is in use. Give each node a new one, whose state comes from the log alone");
        }
        owner = node;
        snapshots = new SnapshotCheck(service, parts);
        handlers.runOn(node, () -> node.lastApplied);
        registrations.forEach(registration -> registration.accept(node));
    }

    Record callInTest(Record request, Instant timeOfRequest) {
        if (owner != null) {
            throw new IllegalStateException(
                    "call would change only one replica, because a node owns this service. Send the node a request");
        }
        if (snapshots == null) {
            snapshots = new SnapshotCheck(service, parts);
        }
        advanceTo(timeOfRequest);
        Record reply = handlers.run(request);
        uncheckedCalls++;
        if (uncheckedCalls * VALUES_PER_CALL >= snapshots.size()) {
            uncheckedCalls = 0;
            snapshots.save();
        }
        return reply;
    }

    Instant now() {
        return time;
    }

    /** Different leaders give entries their times, so a later entry may have an earlier time. */
    void advanceTo(Instant timeOfRequest) {
        if (timeOfRequest.isAfter(time)) {
            time = timeOfRequest;
        }
    }

    @Override
    public Result apply(Operation request) {
        try {
            Record reply = handlers.apply(request);
            var result = new Result(Result.Outcome.OK, Json.toTree(reply));
            hashReply(request.name(), reply);
            return result;
        } catch (RpcError refusal) {
            return refuse(request, refusal);
        } catch (JacksonException e) { // The handler has run, so the session table must still get a result.
            String text = "cannot write the reply as JSON: " + e.getOriginalMessage();
            return refuse(request, new RpcError(RpcError.CRASH, text));
        } catch (StackOverflowError e) {
            owner.overflowed(request, e);
            return refuse(request, CommandHandlers.crashOf(e));
        }
    }

    /** Each field has its own hash, so that replicas compare only the fields that the code of both has. */
    private void hashReply(String type, Record reply) {
        addHash("the outcomes of " + type, -1);
        for (var field : Layout.of(reply.getClass()).fields()) {
            long hash = Fingerprint.ignoringOrder(Layout.read(field, reply)).hash();
            addHash("`" + field.getName() + "` in the replies to " + type, hash);
        }
    }

    /** The text does not count, so that new code can reword it. */
    private Result refuse(Operation request, RpcError refusal) {
        addHash("the outcomes of " + request.name(), refusal.code());
        return Result.refusal(refusal.code(), refusal.getMessage());
    }

    private void addHash(String subject, long hash) {
        replyHashes.put(subject, Fingerprint.combine(replyHashes.getOrDefault(subject, 0L), hash));
    }

    /** Returns the hashes of the replies since the previous call. */
    Map<String, Long> takeReplyHashes() {
        var hashes = new TreeMap<>(replyHashes);
        replyHashes.clear();
        return hashes;
    }

    ReplicaDigest.State stateHashes() {
        var fields = new TreeMap<String, Long>();
        snapshots.changes().forEach((field, hash) -> {
            fields.put("the field `" + field.getName() + "`", hash);
        });
        var saved = new ArrayList<Long>();
        parts.records().forEach((name, record) -> {
            if (!name.startsWith("#")) {
                saved.add(Fingerprint.of(record).hash());
            }
        });
        return new ReplicaDigest.State(fields, saved);
    }

    /** Returns the number of values in the state, when it was last read. */
    long size() {
        return snapshots.size();
    }

    @Override
    public String save() {
        return snapshots.save();
    }

    @Override
    public void restore(String saved) {
        parts.restore(saved);
    }
}
