package bench.workload;

import java.util.List;

/**
 * All workloads there are: Maelstrom's, by its names, and those of stages 8 and 9.
 *
 * <p>To offer a new {@link Workload} in {@code check} and {@code play}:
 *
 * <ol>
 *   <li>Put it in this package, and its actions and checker in {@code bench.checker}, as public types.
 *   <li>Give it a {@link Workload#notation}, with which history files, {@code play} and the report read and write its
 *       actions.
 *   <li>Override {@link Workload#specificOptions} if it reads options such as {@code --key-count}, which {@code check}
 *       otherwise refuses. Override {@link Workload#requestRules} if the checker relies on requests that the generator
 *       never makes, so that {@code play} refuses them.
 *   <li>Add an instance to the list below, in alphabetical order.
 *   <li>Run {@code ./jbang book --measure commands}, because the option reference lists the workloads.
 * </ol>
 */
public final class Workloads {
    private static final List<Workload<?>> ALL = List.of(
            new BroadcastWorkload(),
            new EchoWorkload(),
            new ElectionWorkload(),
            CounterWorkload.growing(),
            new GSetWorkload(),
            new KafkaWorkload(),
            new KvWorkload(),
            new ShardedKvWorkload("kv-moving", true),
            new ShardedKvWorkload("kv-sharded", false),
            new LinKvWorkload(),
            new MembershipWorkload(),
            CounterWorkload.upAndDown(),
            new TxnListAppendWorkload(),
            new TxnRwRegisterWorkload(),
            new ShardedTxnWorkload(),
            new UniqueIdsWorkload());

    private Workloads() {}

    /** The names, in alphabetical order. */
    public static List<String> names() {
        return ALL.stream().map(Workload::name).toList();
    }

    /** Returns the warm-up requests of all workloads, each once. */
    public static List<String> warmUpRequests() {
        return ALL.stream()
                .flatMap(workload -> workload.warmUpRequests().stream())
                .distinct()
                .toList();
    }

    /** @throws IllegalArgumentException where there is no such workload; names those there are */
    public static Workload<?> named(String name) {
        return ALL.stream()
                .filter(workload -> workload.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown workload \"" + name + "\"; choose from " + String.join(", ", names())));
    }
}
