import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import node.FatalError;
import node.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Replicated state other than the key-value store. A snapshot of stage 8d is a list of pairs, so each part of the state
 * becomes one pair: its name, and a record with its contents.
 */
final class StateParts {
    private record Part<S extends Record>(Class<S> type, Supplier<S> save, Consumer<S> restore) {
        /** A snapshot replaces the log, so one that cannot be read back would lose the state. */
        JsonNode saveAsJson() {
            try {
                S state = save.get();
                JsonNode json = Json.MAPPER.valueToTree(state); // Faster than Json.toTree, which goes through text.
                S readBack = Json.fromTree(json, type);
                // Each test can raise a false alarm: the first for an array, and the second for a reordered set.
                if (readBack.equals(state) || Json.MAPPER.valueToTree(readBack).equals(json)) {
                    return json;
                }
                throw unsavable(type, "it changes when it is read back");
            } catch (JacksonException e) {
                throw unsavable(type, e.getOriginalMessage());
            } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError e) {
                throw new FatalError(
                        "cannot keep " + type.getSimpleName() + " in a snapshot: saving it threw " + e
                                + ". Repair the code, and restart",
                        e);
            }
        }

        void restoreFrom(JsonNode json) {
            restore.accept(Json.fromTree(json, type));
        }
    }

    /**
     * By name, which is usually the type of the part's record. Sorted, so that all replicas save one order. The step
     * rules of stage 9 read this field, so it must keep its own name.
     */
    private final Map<String, Part<?>> byType = new TreeMap<>();

    <S extends Record> void add(String name, Class<S> type, Supplier<S> save, Consumer<S> restore) {
        byType.put(name, new Part<>(type, save, restore));
    }

    void addAll(StateParts others) {
        byType.putAll(others.byType);
    }

    boolean has(String name) {
        return byType.containsKey(name);
    }

    /** Returns a copy of the state, which later commands do not change. */
    List<KeyValueStore.Pair> save() {
        var pairs = new ArrayList<KeyValueStore.Pair>();
        byType.forEach((name, part) -> pairs.add(new KeyValueStore.Pair(StringNode.valueOf(name), part.saveAsJson())));
        return pairs;
    }

    /** Restores a snapshot that consists of parts. Stops the node if it cannot, because it would lose that state. */
    void restore(List<KeyValueStore.Pair> snapshot) {
        List<KeyValueStore.Pair> unknown = restoreFromEnd(snapshot);
        if (!unknown.isEmpty()) {
            throw unreadable(nameOf(unknown.getLast()), "no record of that name is kept in snapshots");
        }
    }

    /**
     * A snapshot of stage 8e has the store's pairs, and then the parts. Restores the parts, and returns the rest.
     * A part that the snapshot lacks, because the code has added it since, keeps its state.
     */
    List<KeyValueStore.Pair> restoreFromEnd(List<KeyValueStore.Pair> snapshot) {
        int firstPart = indexOfFirstPart(snapshot);
        snapshot.subList(firstPart, snapshot.size()).forEach(this::restorePart);
        return snapshot.subList(0, firstPart);
    }

    /** Searches from the end. A part occurs once, so an earlier pair of the same name is a key of the store. */
    private int indexOfFirstPart(List<KeyValueStore.Pair> snapshot) {
        var notYetSeen = new HashSet<>(byType.keySet());
        int index = snapshot.size();
        while (index > 0 && notYetSeen.contains(nameOf(snapshot.get(index - 1)))) {
            index--;
            notYetSeen.remove(nameOf(snapshot.get(index)));
        }
        return index;
    }

    private void restorePart(KeyValueStore.Pair saved) {
        String name = nameOf(saved);
        try {
            byType.get(name).restoreFrom(saved.value());
        } catch (JacksonException e) {
            throw unreadable(name, e.getOriginalMessage());
        } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError e) {
            throw unreadable(name, "restoring it threw " + e);
        }
    }

    /** A key of the store can be any JSON value. One that has no text gets the empty name, which no part has. */
    private static String nameOf(KeyValueStore.Pair pair) {
        return pair.key().asString("");
    }

    private static FatalError unsavable(Class<?> type, String cause) {
        return new FatalError("cannot keep " + type.getSimpleName() + " in a snapshot: " + cause
                + ". Use an Optional for null, and only strings, numbers or enums as the keys of a map."
                + " The log still has all requests");
    }

    private static FatalError unreadable(String name, String cause) {
        return new FatalError("cannot read the part " + name + " of the snapshot: " + cause
                + ". Start the code that wrote it, or keep the record's name and make each new field an Optional");
    }
}
