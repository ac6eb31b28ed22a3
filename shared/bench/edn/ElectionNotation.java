package bench.edn;

import bench.checker.election.Status;
import bench.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The value of a completed status is {@code [node term leader]}, as in {@code ["n1" 4 "n2"]} or {@code ["n1" 5 nil]}. */
public final class ElectionNotation implements Notation<Status> {
    @Override
    public Class<Status> actions() {
        return Status.class;
    }

    @Override
    public List<String> names() {
        return List.of("status");
    }

    @Override
    public Status read(Op.Type type, String name, Object value, Map<String, Object> fields) {
        if (type != Op.Type.OK) {
            return new Status(null);
        }
        if (value instanceof List<?> parts
                && parts.size() == 3
                && parts.get(0) instanceof String node
                && parts.get(1) instanceof Long term
                && (parts.get(2) == null || parts.get(2) instanceof String)) {
            return new Status(new Status.View(node, term, (String) parts.get(2)));
        }
        throw new IllegalArgumentException("a node, a term, and a leader or nil, as in [\"n1\" 4 \"n2\"]");
    }

    @Override
    public Object value(Op.Type type, Status status) {
        Status.View view = status.value();
        return view == null ? null : Arrays.<Object>asList(view.node(), view.term(), view.leader());
    }

    @Override
    public boolean canEnd(Status invoked, Status completed) {
        return true;
    }
}
