import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import node.FatalError;
import node.Json;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The handlers of a state machine whose commands are records, by the type of the command.
 *
 * <p>A handler that throws an exception does so on every replica, so the replicas stay equal and only the client needs
 * to know. A command that this replica cannot read is different. Other replicas, or older code, may have applied it,
 * and so this replica stops instead of skipping it.
 */
final class CommandHandlers {
    private record Handler<C extends Record>(Class<C> type, String replyType, Function<C, ? extends Record> code) {
        Record run(Record command) {
            return Objects.requireNonNull(code.apply(type.cast(command)), "the handler returned null");
        }
    }

    private final Map<String, Handler<?>> byType = new TreeMap<>();
    private Node node;
    private LongSupplier currentIndex;

    <C extends Record & Request<R>, R extends Record> void add(Class<C> type, Function<C, R> code) {
        var handler = new Handler<>(type, Json.typeOf(Json.replyOf(type)), code);
        Handler<?> earlier = byType.putIfAbsent(Json.typeOf(type), handler);
        if (earlier != null) {
            throw new IllegalStateException(type.getSimpleName() + " already has a handler, and can have only one");
        }
    }

    List<String> types() {
        return List.copyOf(byType.keySet());
    }

    /** @param lastApplied returns the index of the entry that the node is applying */
    void runOn(Node replica, LongSupplier lastApplied) {
        node = replica;
        currentIndex = lastApplied;
    }

    /** Returns a request as it goes into the log. One that could not be read back would stop every replica. */
    static Operation toOperation(Record request) {
        JsonNode json = Json.toTree(request);
        Json.fromStoredTree(json, request.getClass()); // This only tries it, and throws if it fails.
        return Operation.of(Json.typeOf(request.getClass()), json);
    }

    /**
     * Stops a node whose code does not fit its log at once, before it votes or writes.
     *
     * @param requestIn returns the request that a command holds, unless it is one of Raft's own
     */
    void requireReadable(RaftLog log, Function<Command, Optional<Operation>> requestIn) {
        for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
            Optional<Operation> request = log.get(index).command().flatMap(requestIn);
            if (request.isPresent()) {
                read(index, request.get());
            }
        }
    }

    private Record read(long index, Operation request) {
        if (!byType.containsKey(request.name())) {
            throw unreadable(index, request.name(), "there is no handler for that type");
        }
        try {
            return Json.fromStoredTree(request.arguments().getFirst(), typeOf(request.name()));
        } catch (JacksonException e) {
            throw unreadable(index, request.name(), e.getOriginalMessage());
        }
    }

    private static FatalError unreadable(long index, String type, String cause) {
        return new FatalError("cannot read entry " + index + " of the log, of type " + type + ": " + cause
                + ". Start the code that wrote it, or keep its handler and fields, and make each new field an"
                + " Optional");
    }

    /** Returns the record of the requests that have this type. */
    Class<? extends Record> typeOf(String type) {
        return handlerOf(type).type();
    }

    String replyTypeOf(String type) {
        return handlerOf(type).replyType();
    }

    private Handler<?> handlerOf(String type) {
        if (!byType.containsKey(type)) {
            throw new RpcError(RpcError.NOT_SUPPORTED, "no handler for type \"" + type + "\"");
        }
        return byType.get(type);
    }

    /** Returns the handler's reply, or throws whatever the handler throws. */
    Record run(Record request) {
        return handlerOf(Json.typeOf(request.getClass())).run(request);
    }

    /**
     * Runs the request in the current entry of the log, and returns its reply.
     *
     * @throws RpcError the handler's refusal, or error 13 for a bug in the handler
     * @throws StackOverflowError which the caller must deal with, because other replicas may not have it
     */
    Record apply(Operation operation) {
        Record request = read(currentIndex.getAsLong(), operation);
        try {
            return run(request);
        } catch (RpcError refusal) {
            throw refusal;
        } catch (LinkageError e) {
            throw failureOfThisJvm(operation, e);
        } catch (Exception | AssertionError bug) {
            node.go(() -> {
                throw bug; // For the kernel to report. In a task of its own, so that the later entries are applied.
            });
            throw crashOf(bug);
        }
    }

    /** The JVM may leave out an exception's message, so that could differ from one replica to the next. */
    static RpcError crashOf(Throwable bug) {
        return new RpcError(
                RpcError.CRASH, "the handler threw " + bug.getClass().getName() + ". See the node's log");
    }

    /** Another replica may have completed the handler, so this one cannot go on. */
    static FatalError failureOfThisJvm(Operation request, Error error) {
        return new FatalError(
                "the handler of " + request.name() + " threw " + error
                        + ". Repair the code or its class path, and restart. The log still has all requests",
                error);
    }
}
