package bench.explain.graph;

import java.util.Set;

/** Tells the three kinds of network addresses apart. */
public final class Endpoints {
    private static final Set<String> SERVICES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    private Endpoints() {}

    public static boolean isClient(String id) {
        return id.length() > 1 && id.charAt(0) == 'c' && Character.isDigit(id.charAt(1));
    }

    public static boolean isService(String id) {
        return SERVICES.contains(id);
    }

    public static boolean isNode(String id) {
        return !isClient(id) && !isService(id);
    }
}
