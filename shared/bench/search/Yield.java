package bench.search;

import bench.history.Op;
import bench.run.OperationCounts;
import bench.run.Outcome;
import bench.run.Verdict;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Whether runs have shown anything. One of a few operations may well not; all of a search together have to. */
final class Yield {
    private final Set<String> succeeded = new HashSet<>(); // kinds of operations
    private final Map<String, String> firstErrors = new TreeMap<>(); // by kind
    private long oks;
    private long judged;
    private long vacuous;
    private String firstReason; // why a run was vacuous

    void add(Outcome outcome) {
        judged++;
        oks += outcome.stats().oks();
        if (outcome.verdict() == Verdict.VACUOUS && vacuous++ == 0)
            firstReason = outcome.opinion().vacuous();
        for (var op : outcome.history().ops()) {
            if (op.type() == Op.Type.OK) succeeded.add(op.f());
            else if (op.error() != null && !op.f().equals(OperationCounts.CLIENT_CRASH))
                firstErrors.putIfAbsent(op.f(), op.error());
        }
    }

    void add(Yield other) {
        judged += other.judged;
        oks += other.oks;
        vacuous += other.vacuous;
        if (firstReason == null) firstReason = other.firstReason;
        addKinds(other);
    }

    /** Takes over only which kinds of operations succeeded, and which did not. */
    void addKinds(Yield other) {
        succeeded.addAll(other.succeeded);
        other.firstErrors.forEach(firstErrors::putIfAbsent);
    }

    long oks() {
        return oks;
    }

    long vacuousRuns() {
        return vacuous;
    }

    /** Why they show nothing, or nothing of one kind of operation. */
    Optional<String> whyVacuous() {
        for (var kind : firstErrors.keySet())
            if (!succeeded.contains(kind))
                return Optional.of("never ok: no " + kind + " succeeded; the first error: " + firstErrors.get(kind));
        if (oks == 0) return Optional.of("no operation succeeded");
        return vacuous == judged ? Optional.of(firstReason) : Optional.empty();
    }
}
