package sim.service;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Maelstrom's services, which every cluster has. */
public final class Services {
    public static final List<String> IDS = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    private Services() {}

    /**
     * Creates a service.
     *
     * @param choice decides which old state a store shows; without it, {@code random} decides
     */
    public static Service create(String id, Optional<Choice> choice, RandomGenerator random) {
        return switch (id) {
            case "seq-kv" -> choice.map(SeqKvService::new).orElseGet(() -> new SeqKvService(random));
            case "lww-kv" -> choice.map(LwwKvService::new).orElseGet(() -> new LwwKvService(random));
            default -> linearizable(id);
        };
    }

    /** Creates a service that always shows its newest state, even if its id allows otherwise. */
    public static Service linearizable(String id) {
        return id.equals("lin-tso") ? new LinTsoService() : new LinKvService();
    }
}
