//SOURCES ../../../challenges/raft/ServiceNode.java
//MAIN NotesNode

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import node.Request;
import node.RpcError;

/** Numbers the notes that it gets, and refuses an empty one. Tests make other services from it by editing its text. */
final class Notes extends Service {
    record Add(String text) implements Request<AddOk> {}

    record AddOk(long id) {}

    record Time() implements Request<TimeOk> {}

    record TimeOk(Instant time) {}

    record Tags() implements Request<TagsOk> {}

    record TagsOk(List<String> tags) {}

    record Note(String text) {
        /** Jackson writes this as a field, which it cannot read. */
        public boolean isShort() {
            return text.length() < 10;
        }
    }

    record Saved(List<Note> notes, List<String> tags) {}

    private final List<Note> notes = new ArrayList<>();
    private final Set<String> tags = new HashSet<>();

    Notes() {
        on(Add.class, this::add);
        on(Time.class, _ -> new TimeOk(now()));
        on(Tags.class, _ -> new TagsOk(List.copyOf(tags)));
        keepInSnapshots(Saved.class, () -> new Saved(List.copyOf(notes), List.copyOf(tags)), this::restore);
    }

    private AddOk add(Add request) {
        if (request.text().isEmpty()) {
            throw new RpcError(RpcError.PRECONDITION_FAILED, "a note needs a text");
        }
        notes.add(new Note(request.text()));
        if (request.text().startsWith("#")) {
            tags.add(request.text());
        }
        return new AddOk(notes.size());
    }

    private void restore(Saved saved) {
        notes.clear();
        notes.addAll(saved.notes());
        tags.clear();
        tags.addAll(saved.tags());
    }
}

final class NotesNode extends ServiceNode {
    NotesNode() {
        super(new Notes());
    }
}
