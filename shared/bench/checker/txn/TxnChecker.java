package bench.checker.txn;

import bench.checker.Checker;
import bench.checker.Findings;
import bench.checker.PlainJson;
import bench.history.History;
import bench.history.Installation;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Judges transactions by what they read, as Elle does (Kingsbury and Alvaro, <i>Elle: inferring isolation anomalies from
 * experimental observations</i>, 2020; names after Adya, <i>Weak Consistency</i>, 1999). Fails the run for the anomalies that
 * the consistency models asked for forbid, and for no others.
 */
abstract sealed class TxnChecker implements Checker<Txn> permits RegisterChecker, ListAppendChecker {
    private static final long MOST_STEPS = 50_000_000;

    /** What both kinds of histories may show beside cycles. */
    private static final Set<String> OF_BOTH = Set.of(
            "G1a",
            "G1b",
            "internal",
            "internal-nil",
            "lost-update",
            "dirty-update",
            "phantom",
            "nothing-read",
            "nothing-shared",
            "diverged",
            "nonmonotonic-read",
            "cycle-search-timeout");

    private final Set<String> forbidden;
    private final Set<String> unwanted;
    private final Sharing sharing;

    /**
     * @param consistencyModels Elle's names of the models that are to hold
     * @param alwaysForbidden what fails a run whatever the models
     * @param unwanted what is worth a warning where no model forbids it
     * @param concurrency how many client threads there were, dealt to the nodes round robin
     * @param nodeCount how many nodes
     * @throws IllegalArgumentException where there is no such model
     */
    TxnChecker(
            Collection<String> consistencyModels,
            Set<String> alwaysForbidden,
            Set<String> unwanted,
            int concurrency,
            int nodeCount) {
        this.forbidden = new LinkedHashSet<>(ConsistencyModels.forbiddenBy(consistencyModels));
        this.forbidden.addAll(alwaysForbidden);
        this.unwanted = new LinkedHashSet<>(unwanted);
        // who asks for snapshots says how old they may be: as old as one likes, where the model is not a strong one
        if (!forbidden.contains("G-single-item")) this.unwanted.add("nonmonotonic-read");
        this.sharing = new Sharing(concurrency, nodeCount);
    }

    /** The types that this kind of history may show beside those of both. */
    abstract Set<String> ownAnomalies();

    @Override
    public final Set<String> anomalies() {
        var anomalies = new LinkedHashSet<>(CycleSearch.NAMES);
        anomalies.addAll(Visibility.NAMES);
        anomalies.addAll(OF_BOTH);
        anomalies.addAll(ownAnomalies());
        return anomalies;
    }

    /** Numbers a history's transactions and what they read. */
    abstract Transactions number(History<Txn> history);

    /** Notes what can be seen without cycles, and gives the dependencies to look for cycles in. */
    abstract Dependencies examine(Transactions txns, List<Installation> installations, Anomalies anomalies);

    @Override
    public final Findings check(History<Txn> history) {
        return check(history, MOST_STEPS);
    }

    /** Leaves an anomaly undecided if a search for it takes more than {@code mostSteps}. */
    public Findings check(History<Txn> history, long mostSteps) {
        var txns = number(history);
        var anomalies = new Anomalies(forbidden, unwanted);
        var dependencies = examine(txns, history.installations(), anomalies);
        noteLostUpdates(txns, anomalies);
        noteCycles(txns, dependencies, anomalies, mostSteps);
        if (this instanceof RegisterChecker) {
            DirtyWrites.note(txns, anomalies);
        }
        Sessions.note(txns, dependencies, anomalies);
        Convergence.note(txns, history.finalPhase(), anomalies);
        sharing.note(txns, anomalies);
        var vacuous = Optional.ofNullable(sharing.whyVacuous(txns)).orElse(anomalies.whyUndecided());
        return new Findings(anomalies.list(), vacuous, null, null, anomalies.phenomena(), anomalies.undecided());
    }

    private record Read(int key, Object value) {}

    /**
     * Transactions that read the same version of a key and then both wrote it: one of the writes ignored the other. As in Elle
     * what a transaction wrote before it read makes no difference, for it may have read past that.
     */
    private static void noteLostUpdates(Transactions txns, Anomalies anomalies) {
        Map<Read, Integer> updates = new HashMap<>(); // the transaction that updated what was read, and -1 once two did
        for (int step = 0; step < txns.stepCount(); step++) {
            int updater = txns.transaction(step);
            if (!txns.isRead(step) || !txns.isOk(updater) || !isUpdated(txns, step)) continue;
            var value = txns.version(step) == Transactions.NOTHING
                    ? null
                    : txns.step(step).value();
            var read = new Read(txns.key(step), value);
            var other = updates.putIfAbsent(read, updater);
            if (other == null || other < 0) continue;
            int at = step;
            var key = txns.step(step).key();
            anomalies.note(
                    "lost-update",
                    txns.evidence(at, other, updater),
                    () -> txns.show(other) + " and " + txns.show(updater) + " both read key " + key + " = "
                            + PlainJson.show(value) + " and then wrote to that key, so one update is lost");
            updates.put(read, -1);
        }
    }

    /** Whether this is its transaction's first read of the key, and a write to it follows. */
    private static boolean isUpdated(Transactions txns, int read) {
        int transaction = txns.transaction(read);
        for (int step = txns.firstStep(transaction); step < txns.endStep(transaction); step++) {
            if (txns.key(step) != txns.key(read)) continue;
            if (step < read && txns.isRead(step)) return false;
            if (step > read && !txns.isRead(step)) return true;
        }
        return false;
    }

    /** First the cycles that Maelstrom finds too; then, of every kind, those that are seen by all that is known. */
    private void noteCycles(Transactions txns, Dependencies dependencies, Anomalies anomalies, long mostSteps) {
        var all = graph(txns, edges -> {
            dependencies.addTo(edges);
            dependencies.addBeyondTo(edges);
            TimeOrder.addProcessOrder(txns, txns.sessions(), edges);
        });
        if (all.isAcyclic()) { // then what Maelstrom sees of it is, too
            Visibility.note(txns, dependencies, all, anomalies, mostSteps); // but readers may know more
            return;
        }
        var seenByMaelstrom = graph(txns, edges -> {
            dependencies.addTo(edges);
            TimeOrder.addProcessOrder(txns, txns.byProcess(), edges);
        });
        var seen = new CycleSearch(seenByMaelstrom, txns.count(), forbidden, mostSteps).search();
        anomalies.noteUndecided(seen.undecided());
        for (var cycle : seen.cycles())
            anomalies.note(
                    cycle.name(),
                    txns.evidence(cycle.transactions()).ofCycle(cycle.dependencies()),
                    () -> cycle.tell(txns, dependencies::because));
        Visibility.note(txns, dependencies, all, anomalies, mostSteps);
        var known = new CycleSearch(all, txns.count(), CycleSearch.NAMES, mostSteps).search();
        for (var cycle : known.cycles())
            if (!Visibility.NAMES.contains(cycle.name()))
                anomalies.noteBeyond(
                        cycle.name(),
                        txns.evidence(cycle.transactions()).ofCycle(cycle.dependencies()),
                        () -> cycle.tell(txns, dependencies::because));
        anomalies.noteUndecidedBeyond(known.undecided());
    }

    /** These dependencies, and the order in real time. */
    private static DependencyGraph graph(Transactions txns, Consumer<DependencyGraph.Builder> dependencies) {
        var edges = new DependencyGraph.Builder();
        dependencies.accept(edges);
        return edges.build(TimeOrder.addRealTimeOrder(txns, edges));
    }
}
