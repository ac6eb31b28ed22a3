package bench.edn;

import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.KvStore;
import bench.history.Op;
import java.util.List;
import java.util.Map;

/** The value is {@code [key string]}, or only the key until a get completes. Porcupine's files have a {@code :key}. */
public final class KvNotation implements Notation<Exchange> {
    private static final String EXPECTED = "a key and a string, such as [\"k\" \"x\"], or a string beside a :key";

    @Override
    public Class<Exchange> actions() {
        return Exchange.class;
    }

    @Override
    public List<String> names() {
        return List.of("get", "put", "append");
    }

    @Override
    public Exchange read(Op.Type type, String name, Object value, Map<String, Object> fields) {
        if (fields.containsKey("key")) {
            return exchange(type, name, key(fields.get("key")), value);
        }
        if (value instanceof List<?> pair && pair.size() == 2) {
            return exchange(type, name, key(pair.getFirst()), pair.getLast());
        }
        if (type == Op.Type.OK) {
            throw new IllegalArgumentException(EXPECTED);
        }
        return exchange(type, name, key(value), null);
    }

    private static Exchange exchange(Op.Type type, String name, String key, Object value) {
        Exchange completed = switch (name) {
            case "get" -> new Exchange(new KvStore.Get(key), new KvStore.GetOk(value == null ? "" : string(value)));
            case "put" -> new Exchange(new KvStore.Put(key, string(value)), new KvStore.PutOk());
            default -> new Exchange(new KvStore.Append(key, string(value)), new KvStore.AppendOk());
        };
        return type == Op.Type.OK ? completed : Exchange.of(completed.request());
    }

    private static String key(Object key) {
        return key instanceof Long number ? number.toString() : string(key);
    }

    private static String string(Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException(EXPECTED);
    }

    @Override
    public Object value(Op.Type type, Exchange action) {
        return switch ((KvStore.Command) action.request()) {
            case KvStore.Get(String key) ->
                action.reply() instanceof KvStore.GetOk(String read) ? List.of(key, read) : key;
            case KvStore.Put(String key, String value) -> List.of(key, value);
            case KvStore.Append(String key, String value) -> List.of(key, value);
        };
    }

    @Override
    public boolean isOrderedByTime() {
        return true;
    }

    @Override
    public boolean canEnd(Exchange invoked, Exchange completed) {
        return invoked.request().equals(completed.request());
    }
}
