package bench.slice;

import node.Node;

/**
 * A field of an object, an entry of a map or an array, or a key of a store.
 *
 * @param key null for the object as a whole, and for an element of a list or a set
 */
public record Location(TrackedObject owner, String key) {
    public boolean overlaps(Location other) {
        return owner == other.owner && (key == null || other.key == null || key.equals(other.key));
    }

    /** Returns a path such as {@code logs[3].entries}. */
    public String name() {
        String path = owner.name();
        if (key == null) {
            return path;
        }
        if (owner.value instanceof Node) {
            return key;
        }
        return owner.hasFields() ? path + "." + key : path + "[" + key + "]";
    }
}
