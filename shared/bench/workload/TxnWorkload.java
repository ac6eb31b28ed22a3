package bench.workload;

import bench.checker.LagMeter;
import bench.checker.txn.FirstWriteLag;
import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;

/** What both transactional workloads share. */
abstract class TxnWorkload implements Workload<Txn> {
    @Override
    public Optional<LagMeter<Txn>> lagMeter() {
        return Optional.of(new FirstWriteLag());
    }

    @Override
    public Set<String> specificOptions() {
        return Set.of(
                "--key-count", "--max-txn-length", "--max-writes-per-key", "--consistency-models", Numbering.OPTION);
    }

    @Override
    public RequestRules<Txn> requestRules(Options options) {
        return new RequestRules<>() {
            @Override
            public void check(Txn action) {
                for (MicroOp step : action.txn()) {
                    if (step.isRead()) {
                        CommonRules.requireNoResult(step.value());
                    } else {
                        CommonRules.requireValue(step.value());
                    }
                }
            }

            @Override
            public List<String> uniqueWrites(Txn action) {
                return action.txn().stream()
                        .filter(step -> !step.isRead())
                        .map(step -> CommonRules.describeWrite(step.key(), step.value()))
                        .toList();
            }
        };
    }

    /** Returns the transaction without each of its steps in turn. */
    @Override
    public List<Txn> simplify(Txn action) {
        List<MicroOp> steps = action.txn();
        if (steps.size() == 1) {
            return List.of();
        }
        List<Txn> shorter = new ArrayList<>();
        for (int removed = 0; removed < steps.size(); removed++) {
            List<MicroOp> rest = new ArrayList<>(steps);
            rest.remove(removed);
            shorter.add(new Txn(rest));
        }
        return shorter;
    }

    @Override
    public List<Txn> withDistinctValues(List<Txn> actions) {
        PrimitiveIterator.OfLong values = Recognisable.values();
        List<Txn> distinct = new ArrayList<>();
        for (Txn action : actions) {
            List<MicroOp> steps = new ArrayList<>();
            for (MicroOp step : action.txn()) {
                steps.add(step.isRead() ? step : new MicroOp(step.kind(), step.key(), values.nextLong()));
            }
            distinct.add(new Txn(steps));
        }
        return distinct;
    }
}
