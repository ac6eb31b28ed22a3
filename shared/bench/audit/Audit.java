package bench.audit;

import bench.checker.Anomaly;
import bench.history.History;
import bench.workload.Generator;
import bench.workload.KafkaWorkload;
import bench.workload.Options;
import bench.workload.TxnRwRegisterWorkload;
import bench.workload.Workload;
import java.util.List;

/**
 * Reads everything back at the end of a run, on every node, and compares it with what was acknowledged. The defaults
 * add nothing, which suits a workload whose own final reads do that already.
 */
public interface Audit<A> {
    @SuppressWarnings("unchecked") // Each case matches the workload that has the audit's type of action.
    static <A> Audit<A> of(Workload<A> workload) {
        Audit<?> audit = switch ((Workload<?>) workload) {
            case KafkaWorkload _ -> new LogAudit();
            case TxnRwRegisterWorkload _ -> new RegisterAudit();
            default -> new Audit<A>() {};
        };
        return (Audit<A>) audit;
    }

    /** Returns the generator of an official run. It may only finish final reads that Maelstrom would cut short. */
    default Generator<A> finishing(Generator<A> official, Options options) {
        return official;
    }

    /** Returns the generator of any other run. */
    default Generator<A> auditing(Generator<A> official, Options options) {
        return official;
    }

    /** Returns the anomalies that the run's consistency models forbid, by the names that {@link #check} gives them. */
    default List<String> forbiddenByModels(Options options) {
        return List.of();
    }

    /** Returns the anomalies of a history, given those that the workload's checker has found. */
    default List<Anomaly> check(History<A> history, List<Anomaly> found) {
        return found;
    }
}
