package bench.checker.linearizable;

import bench.checker.Anomaly;
import bench.checker.Checker;
import bench.checker.Findings;
import bench.checker.Tally;
import bench.checker.linearizable.KvAction.Read;
import bench.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Judges whether registers behave as if each operation happened at one moment while it was under way (Herlihy and Wing,
 * <i>Linearizability</i>, 1990). That holds of the whole where it holds of each register, so each is judged alone.
 *
 * <p>As in Jepsen, a read that returned null says nothing; Maelstrom's protocol tells a missing key by an error. Such an error,
 * and one that says that the key has another value, has to fit the rest. Maelstrom accepts a false one; here it fails.
 */
public final class LinearizabilityChecker implements Checker<KvAction> {
    private final long patience;

    public LinearizabilityChecker() {
        this(Linearization.PATIENCE);
    }

    /** @param patience how much effort, in comparisons of configurations, a key may take before it is left undecided */
    public LinearizabilityChecker(long patience) {
        this.patience = patience;
    }

    @Override
    public Set<String> anomalies() {
        return Set.of("nonlinearizable", "null read", "false error");
    }

    @Override
    public Findings check(History<KvAction> history) {
        var registers = new LinkedHashMap<Object, OneRegister>();
        long reads = 0;
        long nullReads = 0;
        for (var operation : history.operations()) {
            boolean isRead = operation.isOk() && operation.action() instanceof Read;
            boolean isNull = isRead && operation.action().value().value() == null;
            if (isRead) reads++;
            if (isNull) nullReads++;
            else
                registers
                        .computeIfAbsent(operation.action().key(), key -> new OneRegister(key, patience))
                        .add(operation);
        }
        var nonlinearizable = Tally.fails("nonlinearizable");
        var falseErrors = Tally.violates("false error");
        var undecided = registers.values().stream()
                .map(register -> register.judge(nonlinearizable, falseErrors))
                .filter(Objects::nonNull)
                .toList();
        var anomalies = new ArrayList<>(Tally.anomalies(nonlinearizable, falseErrors));
        if (nullReads > 0)
            anomalies.add(Anomaly.warns(
                    "null read",
                    nullReads,
                    nullReads + " of " + reads
                            + " reads returned null, which cannot be checked; reply with error 20 if the key"
                            + " does not exist"));
        if (undecided.isEmpty()) return Findings.of(anomalies, reads == nullReads ? "no read returned a value" : null);
        return new Findings(List.copyOf(anomalies), undecided.getFirst(), null, null, null, Set.of("nonlinearizable"));
    }
}
