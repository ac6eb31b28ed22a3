package bench.steps;

import bench.steps.Violation.Frame;
import bench.steps.Violation.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Place;
import sim.runtime.NodeCode;

/** The notes from which a violation is explained, filed by topic. Only a traced run keeps any. */
final class Story {
    private static final int NOTES_PER_TOPIC = 8;

    private record Filed(Note note, List<String> topics) {}

    private final List<Filed> notes = new ArrayList<>();
    private final boolean isKept;

    Story(boolean isKept) {
        this.isKept = isKept;
    }

    static String elections(String node) {
        return "elections of " + node;
    }

    static String log(String node) {
        return "log of " + node;
    }

    static String victory(Group group, long term) {
        return "victory in term " + term + " among " + group.membersAt(0);
    }

    static String entry(Group group, Position entry) {
        return "creation and first commit of " + entry + " among " + group.membersAt(0);
    }

    static String restorations(String node) {
        return "restarts and snapshots of " + node;
    }

    static String shard(int shard) {
        return "changes of shard " + shard;
    }

    static String moves(int shard) {
        return "moves of shard " + shard;
    }

    static String transaction(String id) {
        return "transaction " + id;
    }

    /** Returns the node's own methods on the calling thread's stack. A lambda has its enclosing method's name. */
    static List<Frame> stack() {
        return Stream.of(new Throwable().getStackTrace())
                .filter(NodeCode::contains)
                .map(frame -> new Frame(
                        frame.getMethodName().replaceAll("lambda\\$|\\$\\d+", ""),
                        new Place(frame.getFileName(), frame.getLineNumber())))
                .toList();
    }

    boolean isKept() {
        return isKept;
    }

    void add(Note note, List<String> topics) {
        notes.add(new Filed(note, topics));
    }

    /** Returns the latest notes on each topic, in the order of the run, up to the one that was added last. */
    List<Note> about(List<String> topics) {
        if (notes.isEmpty()) {
            return List.of();
        }
        Note last = notes.getLast().note();
        var chosen = new TreeSet<Integer>();
        for (String topic : topics) {
            IntStream.iterate(notes.size() - 1, index -> index >= 0, index -> index - 1)
                    .filter(index -> notes.get(index).topics().contains(topic))
                    .limit(NOTES_PER_TOPIC)
                    .forEach(chosen::add);
        }
        Stream<Note> earlier =
                chosen.stream().map(index -> notes.get(index).note()).filter(note -> !note.isSameEffectAs(last));
        return Stream.concat(earlier, Stream.of(last.withStack())).toList();
    }
}
