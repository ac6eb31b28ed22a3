package bench.edn;

import bench.checker.linearizable.KvAction;
import bench.checker.linearizable.KvAction.Cas;
import bench.checker.linearizable.KvAction.Change;
import bench.checker.linearizable.KvAction.Keyed;
import bench.checker.linearizable.KvAction.Read;
import bench.checker.linearizable.KvAction.Write;
import bench.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Each value is a pair of a key and what is read, written or changed there. Jepsen's tests of a single register have no keys.
 */
public final class RegisterNotation implements Notation<KvAction> {
    private static final String ONLY_KEY = "register";

    @Override
    public Class<KvAction> actions() {
        return KvAction.class;
    }

    @Override
    public List<String> names() {
        return List.of("read", "write", "cas");
    }

    @Override
    public KvAction read(Op.Type type, String name, Object value, Map<String, Object> fields) {
        var pair = isKeyed(name, value) ? (List<?>) value : Arrays.asList(ONLY_KEY, value);
        if (pair.size() != 2 || pair.getFirst() == null)
            throw new IllegalArgumentException("a key and its value, such as [0 3]");
        var key = pair.get(0);
        return switch (name) {
            case "read" -> new Read(new Keyed<>(key, pair.get(1)));
            case "write" -> new Write(new Keyed<>(key, pair.get(1)));
            default -> {
                if (!(pair.get(1) instanceof List<?> change) || change.size() != 2)
                    throw new IllegalArgumentException("a key and its old and new values, such as [0 [3 4]]");
                yield new Cas(new Keyed<>(key, new Change(change.get(0), change.get(1))));
            }
        };
    }

    /** The values before and after a compare-and-set are a pair themselves. */
    private static boolean isKeyed(String name, Object value) {
        return value instanceof List<?> pair
                && (!name.equals("cas") || pair.stream().anyMatch(List.class::isInstance));
    }

    @Override
    public Object value(Op.Type type, KvAction action) {
        var pair = action.value();
        var value = pair.value() instanceof Change(var from, var to) ? Arrays.asList(from, to) : pair.value();
        return Arrays.asList(pair.key(), value);
    }

    @Override
    public boolean canEnd(KvAction invoked, KvAction completed) {
        return completed instanceof Read ? invoked.key().equals(completed.key()) : invoked.equals(completed);
    }
}
