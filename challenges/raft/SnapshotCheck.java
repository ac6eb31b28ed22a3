//SOURCES Fingerprint.java
//SOURCES StateParts.java

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import node.FatalError;

/**
 * Saves a service's state, and proves that the text loses nothing, before it replaces the log. It restores the state
 * that the service had when it was new, and then the text, and compares the fields with their fingerprints each time.
 */
final class SnapshotCheck {
    private final Object service;
    private final StateParts parts;
    private final List<Field> fields;

    /** Their author has chosen a {@code LinkedHashMap} or a {@code LinkedHashSet}, so their order is state too. */
    private final List<Field> orderedFields;

    private final String textWhenNew;
    private final Map<Field, Fingerprint> fieldsWhenNew;

    /** The number of values in the fields, when they were last read. */
    private long size;

    /** @param service must not have handled a request yet */
    SnapshotCheck(Object service, StateParts parts) {
        this.service = service;
        this.parts = parts;
        fields = Layout.declaredFieldsOf(service.getClass()).stream()
                .filter(SnapshotCheck::mayBeState)
                .toList();
        orderedFields = fields.stream()
                .filter(field -> keepsOrderOfInsertion(Layout.read(field, service)))
                .toList();
        fieldsWhenNew = fingerprints();
        textWhenNew = StateParts.toText(parts.records());
    }

    private static boolean keepsOrderOfInsertion(Object value) {
        return value instanceof LinkedHashMap || value instanceof LinkedHashSet;
    }

    /** A restart loses a static field too. Constants, such as loggers, are left out. */
    private static boolean mayBeState(Field field) {
        boolean isConstant = Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers());
        return !isConstant
                || Stream.of(Collection.class, Map.class, Number.class)
                        .anyMatch(mutable -> mutable.isAssignableFrom(field.getType()));
    }

    /** Returns the text of the state, or stops the node. */
    String save() {
        Map<Field, Fingerprint> before = fingerprints();
        String text = StateParts.toText(parts.records());

        parts.restore(parts.readBack(textWhenNew));
        fingerprints().forEach((field, now) -> {
            if (!fieldsWhenNew.get(field).survivesIn(now)) {
                throw now.hash() == fieldsWhenNew.get(field).hash() ? unsorted(field) : notReplaced(field);
            }
        });

        parts.restore(parts.readBack(text));
        fingerprints().forEach((field, now) -> {
            if (!before.get(field).survivesIn(now)) {
                throw now.hash() == before.get(field).hash() ? unsorted(field) : changed(field);
            }
        });
        return text;
    }

    /** Returns a hash of each field. It is 0 for one that is as it was when new, which may differ among replicas. */
    Map<Field, Long> changes() {
        var changes = new LinkedHashMap<Field, Long>();
        fingerprints().forEach((field, now) -> {
            changes.put(field, now.hash() == fieldsWhenNew.get(field).hash() ? 0 : now.hash());
        });
        return changes;
    }

    long size() {
        return size;
    }

    private Map<Field, Fingerprint> fingerprints() {
        var fingerprints = new LinkedHashMap<Field, Fingerprint>();
        for (Field field : fields) {
            Object value = Layout.read(field, service);
            boolean hasOrder = orderedFields.contains(field) && keepsOrderOfInsertion(value);
            fingerprints.put(field, hasOrder ? Fingerprint.withOrder(value) : Fingerprint.of(value));
        }
        size = fingerprints.values().stream().mapToLong(Fingerprint::size).sum();
        return fingerprints;
    }

    private FatalError notReplaced(Field field) {
        return failure(
                field,
                "keeps its old contents when a snapshot is restored. Save it with keepInSnapshots, and replace all of"
                        + " it when you restore. If it is not state, mark it transient");
    }

    private FatalError changed(Field field) {
        return failure(
                field,
                "has other contents after it is saved and restored. Save and restore all of it, in records whose fields"
                        + " have exact types, and not Object");
    }

    private FatalError unsorted(Field field) {
        return failure(
                field,
                "does not keep its order when a snapshot is restored. Save its elements in a list, and add them to a"
                        + " collection that has the same order");
    }

    private FatalError failure(Field field, String problem) {
        return new FatalError("cannot take a snapshot of " + service.getClass().getSimpleName() + ": the field `"
                + field.getName() + "` " + problem + ". The log still has all requests");
    }
}
