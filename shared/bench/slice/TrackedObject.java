package bench.slice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import node.Node;
import sim.runtime.NodeCode;

/** The history of an object, a collection or a store: for each moment, the steps that gave it its parts. */
public final class TrackedObject {
    /** A key-value service. */
    record Store(String name) {}

    final Object value;

    /** What a stream, an iterator, a lambda or a builder was given. */
    final List<Step> feeds = new ArrayList<>(0);

    final List<Step> accesses = new ArrayList<>(0);
    final List<Step> holders = new ArrayList<>(0);

    /** The collection of which this object may be a view, or else the object itself. */
    TrackedObject base = this;

    /** What an iterator has yet to return. */
    Origins remaining;

    /** The name of the method, if this is a method reference. */
    String referencedMethod;

    /** For a lambda, tests whether its code uses one of the given names. */
    Predicate<Predicate<String>> uses = _ -> false;

    Step lastChange;
    String variable;

    private final TreeMap<Integer, List<Step>> versions = new TreeMap<>();
    private Location home;

    TrackedObject(Object value) {
        this.value = value;
    }

    public List<Step> partsAt(int time) {
        Map.Entry<Integer, List<Step>> version = versions.floorEntry(time);
        return version == null ? List.of() : version.getValue();
    }

    /** Returns its parts at the end of the instruction that made this change. */
    public List<Step> partsAfter(Step change) {
        return partsAt(Objects.requireNonNullElse(versions.ceilingKey(change.id()), change.id()));
    }

    List<Step> parts() {
        return partsAt(Integer.MAX_VALUE);
    }

    Optional<Step> part(String key) {
        for (Step part : parts()) {
            if (key.equals(part.location.key())) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    void setParts(int time, List<Step> parts) {
        versions.put(time, parts);
        if (isState() && !isStore()) {
            parts.forEach(TrackedObject::addToState);
        }
    }

    private static void addToState(Step part) {
        if (part.object != null && !part.object.isState()) {
            part.object.home = part.location;
            part.object.parts().forEach(TrackedObject::addToState);
        }
    }

    /** Returns its reads and changes, in order. */
    public List<Step> accesses() {
        return Collections.unmodifiableList(accesses);
    }

    /** Returns the writes that stored this object somewhere. */
    public List<Step> holders() {
        return Collections.unmodifiableList(holders);
    }

    /** Whether it is a store, or has ever been reachable from a node's fields. */
    public boolean isState() {
        return home != null || value instanceof Node || isStore();
    }

    /** Whether this is a lambda whose code uses such a name, as in {@link Fork#skippedUse}. */
    public boolean uses(Predicate<String> names) {
        return uses.test(names);
    }

    public boolean isStore() {
        return value instanceof Store;
    }

    boolean hasFields() {
        return value instanceof Record ? !isStore() : NodeCode.contains(value.getClass());
    }

    boolean isData() {
        boolean isCode = value instanceof Node || value.getClass().isHidden();
        return !isCode && (hasFields() || Contents.isContainer(value));
    }

    /** Returns its path in the node's state, or else the first variable that held it. */
    public String name() {
        if (value instanceof Store(String service)) {
            return service;
        }
        if (home != null) {
            return home.name() + (home.key() == null ? "[…]" : "");
        }
        return variable == null ? value.getClass().getSimpleName() : variable;
    }
}
