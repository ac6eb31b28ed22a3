package bench.workload;

import bench.checker.Checker;
import bench.checker.counter.BoundsChecker;
import bench.checker.set.FinalReadChecker;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One of Jepsen's models, under the name that elle-cli gives it. A model says only which histories are correct. A
 * workload also requires that operations succeed.
 *
 * @param workload the workload that has the same operations
 */
public record JepsenModel<A>(String name, Workload<A> workload, Function<Options, Checker<A>> checker) {
    private static final List<JepsenModel<?>> ALL = List.of(
            of("cas-register", new LinKvWorkload()),
            new JepsenModel<>("counter", CounterWorkload.growing(), _ -> new BoundsChecker()),
            of("list-append", new TxnListAppendWorkload()),
            of("rw-register", new TxnRwRegisterWorkload()),
            new JepsenModel<>("set", new GSetWorkload(), _ -> new FinalReadChecker()),
            of("set-full", new GSetWorkload()));

    private static <A> JepsenModel<A> of(String name, Workload<A> workload) {
        return new JepsenModel<>(name, workload, workload::checker);
    }

    public static List<String> names() {
        return ALL.stream().map(JepsenModel::name).toList();
    }

    public static Optional<JepsenModel<?>> find(String name) {
        return ALL.stream().filter(model -> model.name.equals(name)).findFirst();
    }
}
