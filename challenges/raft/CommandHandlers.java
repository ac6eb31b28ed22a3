import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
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
    private record Handler<C extends Record>(Class<C> type, Function<C, ? extends Record> code) {
        Record run(Record command) {
            return Objects.requireNonNull(code.apply(type.cast(command)), "the handler returned null");
        }
    }

    private final Map<String, Handler<?>> byType = new TreeMap<>();

    <C extends Record & Request<R>, R extends Record> void add(Class<C> type, Function<C, R> code) {
        Handler<?> earlier = byType.putIfAbsent(Json.typeOf(type), new Handler<>(type, code));
        if (earlier != null) {
            throw new IllegalStateException(type.getSimpleName() + " already has a handler, and can have only one");
        }
    }

    List<String> types() {
        return List.copyOf(byType.keySet());
    }

    /** Returns a command as it goes into the log. One that could not be read back would stop every replica. */
    static JsonNode toJson(Record command) {
        JsonNode json = Json.toTree(command);
        Json.fromTree(json, command.getClass()); // This only tries it, and throws if it fails.
        return json;
    }

    /** Reads the command in the entry at {@code index} of the log, or stops the node. */
    Record read(long index, String type, JsonNode json) {
        if (!byType.containsKey(type)) {
            throw unreadable(index, type, "there is no handler for that type");
        }
        try {
            return Json.fromTree(json, byType.get(type).type());
        } catch (JacksonException e) {
            throw unreadable(index, type, e.getOriginalMessage());
        }
    }

    static FatalError unreadable(long index, String type, String cause) {
        return new FatalError("cannot read entry " + index + " of the log, of type " + type + ": " + cause
                + ". Start the code that wrote it, or keep its handler and make each new field an Optional");
    }

    /** Returns the handler's reply, or throws whatever the handler throws. */
    Record run(Record command) {
        String type = Json.typeOf(command.getClass());
        if (!byType.containsKey(type)) { // Only in a unit test, because a node has checked this in read().
            throw new RpcError(RpcError.NOT_SUPPORTED, "no handler for type \"" + type + "\"");
        }
        return byType.get(type).run(command);
    }

    /** Like {@link #run}, but turns a bug in the handler into an {@link RpcError}, and reports it on {@code node}. */
    Record apply(Record command, Node node) {
        try {
            return run(command);
        } catch (RpcError refusal) {
            throw refusal;
        } catch (StackOverflowError | LinkageError e) {
            // These depend on the JVM, so another replica may have completed the handler.
            throw new FatalError(
                    "the handler of " + Json.typeOf(command.getClass()) + " threw " + e
                            + ". Repair the code or its class path, and restart. The log still has all requests",
                    e);
        } catch (Exception | AssertionError bug) {
            node.go(() -> {
                throw bug; // For the kernel to report. In a task of its own, so that the later entries are applied.
            });
            // The JVM may leave out an exception's message, so that could differ from one replica to the next.
            throw new RpcError(
                    RpcError.CRASH, "the handler threw " + bug.getClass().getName() + ". See the node's log");
        }
    }
}
