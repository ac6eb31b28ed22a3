import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import node.FatalError;
import node.Json;
import tools.jackson.core.JacksonException;

/**
 * The state of a state machine that consists of named parts, each of which is saved as a record. The saved text is one
 * JSON object, with a field for each part. Each method stops the node if it fails, because state would be lost.
 */
final class StateParts {
    private record Part<S extends Record>(Class<S> type, Supplier<S> save, Consumer<S> restore) {
        void restoreFrom(Record saved) {
            restore.accept(type.cast(saved));
        }
    }

    /**
     * By name, which is usually the type of the part's record. The parts are saved and restored in this order. The step
     * rules of stage 9 read this field, so it must keep its own name.
     */
    private final Map<String, Part<?>> byType = new TreeMap<>();

    <S extends Record> void add(String name, Class<S> type, Supplier<S> save, Consumer<S> restore) {
        byType.put(name, new Part<>(type, save, restore));
    }

    boolean has(String name) {
        return byType.containsKey(name);
    }

    /** Returns each part's record, by the name of the part. */
    Map<String, Record> records() {
        var records = new TreeMap<String, Record>();
        byType.forEach((name, part) -> {
            try {
                records.put(name, part.save().get());
            } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError e) {
                throw new FatalError(
                        "cannot keep " + part.type().getSimpleName() + " in a snapshot: saving it threw " + e
                                + ". Repair the code, and restart",
                        e);
            }
        });
        return records;
    }

    /** Returns the text of what {@link #records} has returned. */
    static String toText(Map<String, Record> records) {
        try {
            return Json.MAPPER.writeValueAsString(records);
        } catch (JacksonException | StackOverflowError e) {
            throw unsavable(e instanceof JacksonException json ? json.getOriginalMessage() : "it is nested too deeply");
        }
    }

    /** Reads a text that this node has just written, to see whether it could be restored. */
    Map<String, Record> readBack(String text) {
        try {
            return read(text);
        } catch (JacksonException e) {
            throw unsavable(e.getOriginalMessage());
        }
    }

    static FatalError unsavable(String cause) {
        return new FatalError("cannot keep the state in a snapshot: " + cause
                + ". Use an Optional for null, only strings, numbers or enums as the keys of a map, and round long"
                + " numbers. The log still has all requests");
    }

    /** Restores a text from the disk or from the leader, which other code may have written. */
    void restore(String text) {
        try {
            restore(read(text));
        } catch (JacksonException e) {
            throw new FatalError("cannot read the snapshot: " + e.getOriginalMessage()
                    + ". Start the code that wrote it, or keep each record's name and fields, and make each new field"
                    + " an Optional");
        }
    }

    /** A part that has no record, because the code has added it since, keeps its state. */
    void restore(Map<String, Record> records) {
        new TreeMap<>(records).forEach((name, record) -> {
            try {
                byType.get(name).restoreFrom(record);
            } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError e) {
                throw new FatalError(
                        "cannot restore " + record.getClass().getSimpleName() + " from a snapshot: that threw " + e
                                + ". Repair the code, and restart",
                        e);
            }
        });
    }

    private Map<String, Record> read(String text) {
        var types = new TreeMap<String, Class<? extends Record>>();
        byType.forEach((name, part) -> types.put(name, part.type()));
        return Json.readStoredParts(text, types);
    }
}
