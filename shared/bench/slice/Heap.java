package bench.slice;

import bench.slice.Contents.Identity;
import bench.slice.Contents.Part;
import bench.slice.Step.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows, for each field and element of the nodes' objects, the step that put it there. */
final class Heap {
    private record Slot(String key, Identity value) {}

    /** The JDK has one instance of each, which says nothing about where it came from. */
    private static final Set<Identity> SHARED = Stream.of(Optional.empty(), List.of(), Set.of(), Map.of())
            .map(Identity::new)
            .collect(Collectors.toSet());

    private static final Set<String> TAKES_FIRST = Set.of("poll", "pollFirst", "pop", "remove", "removeFirst");

    boolean hasStateChanged;

    private final Recording recording;
    private final Map<Object, TrackedObject> objects = new IdentityHashMap<>();

    Heap(Recording recording) {
        this.recording = recording;
    }

    Step assign(Step step, Object value) {
        return assign(step, value, new Origins(recording, List.of()));
    }

    /** Gives a step its value. If that is a new container, its parts come from {@code origins}, or else from the step. */
    Step assign(Step step, Object value, Origins origins) {
        step.value = value;
        if (Contents.isScalar(value)) {
            return step;
        }
        // A map reuses its entries, and changes their values.
        boolean isReused = SHARED.contains(new Identity(value))
                || value instanceof Map.Entry<?, ?> && step.is(Kind.PART) && step.source == null;
        step.object = isReused ? null : objects.get(value);
        if (step.object == null) {
            step.object = trackAnew(value);
            if (Contents.isContainer(value)) {
                var parts = new ArrayList<Step>();
                for (Part part : Contents.of(value)) {
                    parts.add(newPart(Kind.PART, step, step.object, part, origins));
                }
                step.object.setParts(0, parts);
            }
        }
        return step;
    }

    /** A map returns the same view each time, but with its current contents. */
    void forgetView(Object value, TrackedObject of) {
        TrackedObject view = objects.get(value);
        if (view != null && view != of && view.base == of) {
            objects.remove(value);
        }
    }

    TrackedObject trackAnew(Object value) {
        var object = new TrackedObject(value);
        objects.put(value, object);
        return object;
    }

    private Step newPart(Kind kind, Step cause, TrackedObject owner, Part part, Origins origins) {
        Step step = recording.add(kind, cause.context, Step.HOLE, List.of(cause));
        step.location = new Location(owner, part.name());
        if (owner.value instanceof Map<?, ?> || owner.value instanceof Map.Entry<?, ?>) {
            step.key = origins.take(part.key()).orElse(null);
        }
        step.source = origins.take(part.value()).orElse(null);
        return assign(step, part.value(), origins);
    }

    /** Links a step that has its value to the write that it read, or else to the change that left nothing there. */
    Step read(Step step, TrackedObject owner, String key) {
        step.location = new Location(owner, key);
        if (key == null) {
            step.dependingOn(Stream.ofNullable(owner.lastChange).toList());
        } else {
            Optional<Step> part = owner.part(key).or(() -> lastRemoval(step.location));
            if (part.isPresent() && Contents.isSame(part.get().value, step.value)) {
                step.source = part.get();
            } else {
                step.dependingOn(part.stream().toList());
            }
        }
        owner.accesses.add(step);
        return step;
    }

    Step readWhole(Step container, Step.Context context) {
        Step step =
                recording.add(Kind.READ, context, Step.HOLE, List.of(container)).copying(container);
        return read(step, container.object.base, null);
    }

    private Optional<Step> lastRemoval(Location location) {
        if (!(location.owner().value instanceof Map<?, ?>)) {
            return Optional.empty();
        }
        recording.spend(location.owner().accesses.size());
        return location.owner().accesses.reversed().stream()
                .filter(access -> access.is(Kind.REMOVAL) && access.location.equals(location))
                .findFirst();
    }

    void write(Step step, TrackedObject owner, String key) {
        step.location = new Location(owner, key);
        step.replaced = owner.part(key).orElse(null);
        var parts = new ArrayList<>(owner.parts());
        if (step.replaced == null) {
            parts.add(step);
        } else {
            parts.set(parts.indexOf(step.replaced), step);
        }
        recording.spend(parts.size());
        owner.setParts(step.id(), parts);
        noteChange(step);
    }

    /**
     * Records what a library call has done to a container, by comparing it with its known parts. That covers every method
     * of every collection, and changes through views and iterators.
     *
     * @param rewritten a key that counts as written even if its value is the same, or null
     * @return the changes
     */
    List<Step> update(TrackedObject container, Step call, Origins origins, String rewritten) {
        var known = new HashMap<Slot, Deque<Step>>();
        for (Step part : container.parts()) {
            known.computeIfAbsent(new Slot(part.location.key(), new Identity(part.value)), _ -> new ArrayDeque<>(1))
                    .add(part);
        }
        // Among equal elements, the first is the one that a queue or remove(value) takes out.
        List<Part> current = Contents.of(container.value);
        if (TAKES_FIRST.contains(call.method)) {
            Map<Slot, Long> counts = current.stream()
                    .collect(Collectors.groupingBy(
                            part -> new Slot(part.name(), new Identity(part.value())), Collectors.counting()));
            known.entrySet().stream()
                    .filter(equal -> equal.getValue().size() > counts.getOrDefault(equal.getKey(), 0L))
                    .forEach(equal -> equal.getValue().remove());
        }
        var gone = new LinkedHashSet<>(container.parts());
        var parts = new ArrayList<Step>();
        var changes = new ArrayList<Step>();
        for (Part part : current) {
            String key = part.name();
            Deque<Step> same = known.get(new Slot(key, new Identity(part.value())));
            if (same == null || same.isEmpty() || key != null && key.equals(rewritten)) {
                Step write = newPart(Kind.WRITE, call, container, part, origins);
                write.replaced = previous(container, key).orElse(null);
                if (write.source == null && write.replaced != null) {
                    write.dependingOn(List.of(write.replaced));
                }
                gone.remove(write.replaced);
                changes.add(write);
                parts.add(write);
            } else {
                parts.add(same.remove());
                gone.remove(parts.getLast());
            }
        }
        gone.forEach(part -> changes.add(removal(part, call)));
        recording.spend(parts.size());
        if (!parts.equals(container.parts())) {
            container.setParts(recording.now(), parts);
            hasStateChanged |= container.isState();
        }
        changes.forEach(this::noteChange);
        return changes;
    }

    private static Optional<Step> previous(TrackedObject container, String key) {
        if (Contents.isBox(container.value)) {
            return container.parts().stream().findFirst();
        }
        return Optional.ofNullable(key).flatMap(container::part);
    }

    private Step removal(Step part, Step call) {
        Step removal = recording.add(Kind.REMOVAL, call.context, Step.HOLE, List.of(call));
        removal.location = part.location;
        removal.replaced = part;
        return removal;
    }

    private void noteChange(Step change) {
        hasStateChanged |= change.touchesState();
        change.location.owner().accesses.add(change);
        change.location.owner().lastChange = change;
        if (change.object != null) {
            change.object.holders.add(change);
        }
    }
}
