package node;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The fields of a record's JSON object. There are few, so a list replaces Jackson's hash table. */
final class FieldList extends AbstractMap<String, JsonNode> {
    private static final int USUAL_SIZE = 6;

    private final List<Entry<String, JsonNode>> fields = new ArrayList<>(USUAL_SIZE);

    /** Each field sets the bit that {@link #bitOf} gives its name. A name whose bit is not set needs no search. */
    private long nameBits;

    private FieldList() {}

    static ObjectNode newObject() {
        return new ObjectNode(JsonNodeFactory.instance, new FieldList());
    }

    @Override
    public JsonNode get(Object name) {
        Entry<String, JsonNode> field = find(name);
        return field == null ? null : field.getValue();
    }

    @Override
    public JsonNode put(String name, JsonNode value) {
        Entry<String, JsonNode> field = find(name);
        if (field != null) {
            return field.setValue(value);
        }
        nameBits |= bitOf(name);
        fields.add(new SimpleEntry<>(name, value));
        return null;
    }

    private static long bitOf(Object name) {
        return 1L << (name.hashCode() & (Long.SIZE - 1));
    }

    private Entry<String, JsonNode> find(Object name) {
        if ((nameBits & bitOf(name)) == 0) {
            return null;
        }
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).getKey().equals(name)) {
                return fields.get(i);
            }
        }
        return null;
    }

    @Override
    public Set<Entry<String, JsonNode>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, JsonNode>> iterator() {
                return fields.iterator();
            }

            @Override
            public int size() {
                return fields.size();
            }
        };
    }
}
