package sim.event;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import node.Node;
import sim.runtime.NodeCode;
import tools.jackson.databind.JsonNode;

/** What a node under test knows: its fields, and those of its own objects in them, as words. */
final class State {
    /** How deep into a node's own objects. */
    private static final int DEEPEST = 5;

    private static final int MAX_NESTING = 2;

    private static final ClassValue<Boolean> SAYS_WHAT_IT_IS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return type.getMethod("toString").getDeclaringClass() != Object.class;
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(e);
            }
        }
    };

    private final Node node;
    private final RecordTexts records = new RecordTexts();

    /** The objects in the node's final fields. Each is shown under that field's name, and not again where it is shared. */
    private final Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());

    private Map<String, Object> known;
    private long looked;
    private int nesting;

    State(Node node) {
        this.node = node;
        for (Class<?> type = node.getClass(); isOfANode(type); type = type.getSuperclass()) {
            Fields.of(type).stream()
                    .filter(field -> Modifier.isFinal(field.getModifiers()))
                    .forEach(field -> parts.add(Fields.value(field, node)));
        }
        this.known = read();
    }

    /** A field, or an entry of one, that is no longer what it was: a string or a list of strings; null where there is none. */
    record Change(String field, Object before, Object after) {}

    /** What has changed since this was last asked. */
    List<Change> changes() {
        var before = known;
        known = read();
        var fields = new LinkedHashSet<>(before.keySet());
        fields.addAll(known.keySet());
        return fields.stream()
                .filter(field -> !Objects.equals(before.get(field), known.get(field)))
                .map(field -> new Change(field, before.get(field), known.get(field)))
                .toList();
    }

    /** Returns each field that has a value, as a change from nothing. */
    List<Change> values() {
        return known.entrySet().stream()
                .filter(field -> field.getValue() != null)
                .map(field -> new Change(field.getKey(), null, field.getValue()))
                .toList();
    }

    /** How many values it has looked at since it began: that is what it costs. */
    long looked() {
        return looked;
    }

    private Map<String, Object> read() {
        var read = new LinkedHashMap<String, Object>();
        fields(node, "", 0, read);
        return read;
    }

    private void fields(Object owner, String prefix, int depth, Map<String, Object> read) {
        for (Class<?> type = owner.getClass(); isOfANode(type); type = type.getSuperclass())
            for (var field : Fields.of(type)) add(prefix + field.getName(), Fields.value(field, owner), depth, read);
    }

    private static boolean isOfANode(Class<?> type) {
        return NodeCode.contains(type);
    }

    private void add(String name, Object value, int depth, Map<String, Object> read) {
        if (depth > DEEPEST) return;
        looked++;
        switch (value) {
            case Map<?, ?> map ->
                map.forEach((key, entry) -> add(name + "[" + word(key) + "]", entry, depth + 1, read));
            case Collection<?> collection -> {
                try {
                    read.put(name, words(collection));
                } catch (ConcurrentModificationException _) {
                    read.put(name, "a view of a list that has changed");
                }
            }
            case Object array when array.getClass().isArray() -> read.put(name, words(elements(array)));
            case Record record -> read.put(name, records.of(record));
            case Enum<?> constant -> read.put(name, constant.name());
            case Object own
            when isOfANode(own.getClass()) && !isCode(own) -> {
                boolean isSharedPart = depth > 0 && parts.contains(own);
                if (!isSharedPart) {
                    fields(own, name + ".", depth + 1, read);
                }
            }
            case null, default -> {
                if (isPlain(value)) read.put(name, value == null ? null : word(value));
            }
        }
    }

    private static boolean isCode(Object value) {
        return value instanceof Node
                || value.getClass().isHidden()
                || value.getClass().isAnonymousClass();
    }

    /** Whether it is known how to put it in words that depend on nothing but what it is. */
    private static boolean isPlain(Object value) {
        if (value == null || value instanceof JsonNode || value instanceof Enum) return true;
        return value.getClass().getName().startsWith("java.")
                && !(value instanceof Thread)
                && SAYS_WHAT_IT_IS.get(value.getClass());
    }

    private static List<?> elements(Object array) {
        var elements = new ArrayList<>();
        for (int i = 0; i < Array.getLength(array); i++) elements.add(Array.get(array, i));
        return elements;
    }

    /** In the order of the words where the collection has none that is its own. */
    private List<String> words(Collection<?> collection) {
        var words = collection.stream().map(this::word);
        boolean ordered = collection instanceof List
                || collection instanceof SortedSet
                || collection instanceof LinkedHashSet
                || !(collection instanceof Set || collection instanceof PriorityQueue);
        return (ordered ? words : words.sorted()).toList();
    }

    private String word(Object value) {
        looked++;
        return switch (value) {
            case null -> "nothing";
            case String text -> text;
            case JsonNode json -> json.toString();
            case Optional<?> optional -> word(optional.orElse(null));
            case Collection<?> collection -> "[" + String.join(", ", words(collection)) + "]";
            case Map<?, ?> map -> {
                var entries = new TreeMap<String, String>();
                map.forEach((key, entry) -> entries.put(word(key), word(entry)));
                yield entries.toString();
            }
            case Record record -> records.of(record);
            case Object array when array.getClass().isArray() -> word(elements(array));
            case Object other when isPlain(other) -> other.toString();
            case Object own when isOfANode(own.getClass()) && !isCode(own) -> describe(own);
            default -> value.getClass().getSimpleName();
        };
    }

    /** Returns an object inside a collection with its fields. Objects may form cycles, so the nesting is limited. */
    private String describe(Object own) {
        var name = own.getClass().getSimpleName();
        if (nesting >= MAX_NESTING) {
            return name;
        }
        nesting++;
        var fields = new LinkedHashMap<String, Object>();
        fields(own, "", 0, fields);
        nesting--;
        return name + fields;
    }
}
