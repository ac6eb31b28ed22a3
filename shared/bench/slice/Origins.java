package bench.slice;

import bench.slice.Contents.Identity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import node.Node;

/**
 * Finds the step from which a library took a value, among what the library was given: first the values themselves, then
 * their parts, and so on. Equal values are handed out in their order.
 */
final class Origins {
    private static final int MAX_DEPTH = 4;

    private final Recording recording;
    private final List<Map<Identity, Deque<Step>>> levels = new ArrayList<>();
    private final int time;
    private List<Step> deepest;

    Origins(Recording recording, List<Step> given) {
        this.recording = recording;
        this.time = recording.now();
        this.deepest = given;
    }

    Optional<Step> take(Object value) {
        var identity = new Identity(value);
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            Deque<Step> equal = level(depth).get(identity);
            if (equal != null) {
                return Optional.of(equal.size() > 1 ? equal.remove() : equal.element());
            }
        }
        return Optional.empty();
    }

    private Map<Identity, Deque<Step>> level(int depth) {
        if (depth == levels.size()) {
            if (depth > 0) {
                var parts = new ArrayList<Step>();
                var opened = new HashSet<TrackedObject>();
                deepest.forEach(step -> open(step.object, opened, parts));
                deepest = parts;
            }
            recording.spend(deepest.size());
            var level = new HashMap<Identity, Deque<Step>>();
            deepest.forEach(step -> level.computeIfAbsent(new Identity(step.value), _ -> new ArrayDeque<>(1))
                    .add(step));
            levels.add(level);
        }
        return levels.get(depth);
    }

    private void open(TrackedObject object, Set<TrackedObject> opened, List<Step> parts) {
        if (object == null || object.value instanceof Node || opened.contains(object)) {
            return;
        }
        opened.add(object);
        for (Step part : object.partsAt(time)) {
            if (part.key != null) {
                parts.add(part.key);
            }
            parts.add(part);
        }
        for (Step feed : object.feeds) {
            parts.add(feed);
            open(feed.object, opened, parts);
        }
    }
}
