package bench.checker.txn;

import static bench.checker.txn.CausalPast.NONE;
import static bench.checker.txn.DependencyGraph.ATOMIC;
import static bench.checker.txn.DependencyGraph.PROCESS;
import static bench.checker.txn.DependencyGraph.WR;
import static bench.checker.txn.DependencyGraph.WW;
import static bench.checker.txn.DependencyGraph.WW_CAUSAL;

import bench.checker.PlainJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Whether who sees an effect of a transaction sees all that comes with it. Who does not knows of a transaction B, and read of a
 * key that B wrote a version older than B's:
 *
 * <ul>
 *   <li>{@code observed-transaction-vanishes}: it had read a write of B, and then read the older version. Monotonic atomic view
 *       forbids that (Bailis et al., <i>Highly Available Transactions</i>, 2013).
 *   <li>{@code fractured-read}: the same in either order. Read atomic forbids it (Bailis et al., <i>Scalable Atomic Visibility
 *       with RAMP Transactions</i>, 2014; Cerone et al., <i>A Framework for Transactional Consistency Models with Atomic
 *       Visibility</i>, 2015).
 *   <li>{@code causality-violation}: it read from one who had read from B, or so on through others. Causal consistency forbids
 *       it (Cerone et al.: visibility is transitive). That model knows no clients: one may read what it wrote over long ago, and
 *       snapshot isolation, which is stronger, allows that as well.
 *   <li>{@code causality-violation-process}: the same where a client's transactions know of its earlier ones.
 * </ul>
 *
 * <p>That a version is older is known of lists, and of registers that had none. Else B's must have been there before the one that
 * was read; and where such orders and reads make a cycle, that is a case too. (Biswas and Enea, <i>On the Complexity of Checking
 * Transactional Consistency</i>, 2019, show that there are no others.)
 */
final class Visibility {
    static final Set<String> NAMES = Set.of(
            "observed-transaction-vanishes", "fractured-read", "causality-violation", "causality-violation-process");

    /** That {@code reader}, who read the version {@code after}, knew of the one {@code before}; so that was there first. */
    private record CausalOrder(int before, int after, int reader) {}

    private final Transactions txns;
    private final Dependencies dependencies;
    private final Anomalies anomalies;
    private final boolean ofSessions;
    private final int types; // of the edges that hold whatever the order of versions
    private final long mostSteps;
    private final CausalPast past;
    private final Set<String> undecided = new TreeSet<>(); // of the names

    private Visibility(
            Transactions txns, Dependencies dependencies, Anomalies anomalies, boolean ofSessions, long mostSteps) {
        this.mostSteps = mostSteps;
        this.txns = txns;
        this.dependencies = dependencies;
        this.anomalies = anomalies;
        this.ofSessions = ofSessions;
        this.types = WW | WR | ATOMIC | WW_CAUSAL | (ofSessions ? PROCESS : 0);
        this.past = new CausalPast(txns, dependencies, ofSessions, mostSteps);
    }

    /** What Maelstrom calls each of {@link #NAMES}; null for other names. */
    static String general(String name) {
        if (!NAMES.contains(name)) return null;
        return name.endsWith("-process") ? "G-single-item-process" : "G-single-item";
    }

    /**
     * Notes what there is of {@link #NAMES}.
     *
     * @param all what is known of the order of transactions
     */
    static void note(
            Transactions txns, Dependencies dependencies, DependencyGraph all, Anomalies anomalies, long mostSteps) {
        var none = new Anomalies(Set.of(), Set.of());
        var widest = new Visibility(txns, dependencies, none, true, mostSteps); // it has the other cases too
        if (!widest.note(all) && none.undecided().isEmpty()) return; // as usual
        if (!new Visibility(txns, dependencies, anomalies, false, mostSteps).note(all))
            new Visibility(txns, dependencies, anomalies, true, mostSteps).note(all);
    }

    /** Returns whether a case was found. Where none was, and it takes too long to tell, notes that. */
    private boolean note(DependencyGraph all) {
        var candidates = new Candidates(txns, all.components(types));
        boolean isNoted = past.examineEach(candidates, this::noteGravest);
        boolean isOrderKnown = dependencies instanceof ListDependencies;
        if (!isOrderKnown) isNoted |= noteCycles(all.only(types), candidates, isNoted);
        if (past.isCutOff()) noteCausalityUndecided();
        if (!isNoted) anomalies.noteUndecidedBeyond(undecided);
        return isNoted;
    }

    private void noteCausalityUndecided() {
        undecided.add(ofSessions ? "causality-violation-process" : "causality-violation");
    }

    // ---- older versions ----

    /** One case for each reader, so that the readers are counted. */
    private boolean noteGravest(int reader) {
        int gravest = NONE; // the write that it missed
        boolean hasVanished = false;
        for (int writer : past.known()) {
            boolean isRead = past.hasRead(writer);
            if (gravest != NONE && !isRead) break; // those it read from come first
            for (int write = txns.firstStep(writer); write < txns.endStep(writer) && !hasVanished; write++) {
                int read = readOf(reader, write);
                if (read == NONE || !dependencies.isOlder(read, txns.version(write))) continue;
                hasVanished = isRead && past.seenIn(writer) < read;
                if (gravest == NONE || hasVanished) gravest = write;
            }
        }
        if (gravest != NONE) note(gravest, hasVanished);
        return gravest != NONE;
    }

    /** Where {@code reader} read from others the key that others saw this write of; {@link CausalPast#NONE} where it did not. */
    private int readOf(int reader, int write) {
        return txns.isRead(write) || !txns.isExternal(write) ? NONE : txns.externalRead(reader, txns.key(write));
    }

    private void note(int missed, boolean hasVanished) {
        int writer = txns.transaction(missed);
        var cycle = past.cycleFrom(writer);
        var evidence = txns.evidence(missed, cycle.transactions()).ofCycle(cycle.dependencies());
        if (past.hasRead(writer))
            anomalies.noteCaseOfSingle(
                    hasVanished ? "observed-transaction-vanishes" : "fractured-read",
                    evidence,
                    () -> tell(cycle, missed, hasVanished ? "then read" : "read"));
        else
            anomalies.noteCaseOfSingle(
                    ofSessions ? "causality-violation-process" : "causality-violation",
                    evidence,
                    () -> tell(cycle, missed, "read"));
    }

    private String tell(Cycle cycle, int missed, String read) {
        return cycle.tell(txns, (from, to, type, fromName, toName) -> {
            if (type != WR)
                return fromName + " " + read + " " + show(txns.externalRead(from, txns.key(missed))) + ", before "
                        + toName
                        + (txns.step(missed).kind() == MicroOp.Kind.APPEND ? " appended " : " wrote ")
                        + PlainJson.show(txns.step(missed).value());
            return past.isLast(from)
                    ? dependencies.because(from, to, type, fromName, toName)
                    : toName + " read " + show(past.seenIn(from)) + ", to which " + fromName + " had appended";
        });
    }

    private String show(int read) {
        return "key " + PlainJson.show(txns.step(read).key()) + " = "
                + PlainJson.show(txns.step(read).value());
    }

    // ---- orders of versions ----

    /**
     * Looks for an order of the transactions that all they read agrees with. Begins with one that all else agrees with, and adds
     * what is against it, until nothing is or there is a cycle.
     *
     * @param edges what all agree on but for the order of versions
     * @param candidates by an order that agrees with these
     * @param isNoted whether something is wrong already; then it is enough to look for cycles of what transactions saw themselves
     */
    private boolean noteCycles(DependencyGraph.Builder edges, Candidates candidates, boolean isNoted) {
        var orders = new ArrayList<CausalOrder>();
        for (long ordered = 0; ordered < mostSteps; ordered += txns.count()) {
            if (candidates.order().isCyclic()) {
                var cycles = new CycleSearch(edges.build(txns.count()), txns.count(), NAMES, mostSteps).search();
                for (var cycle : cycles.cycles()) note(cycle, orders);
                if (!cycles.cycles().isEmpty()) return true;
                if (!ofSessions) undecided.addAll(cycles.undecided());
                if (!cycles.undecided().isEmpty()) break;
            }
            int known = orders.size();
            var soFar = candidates.order();
            if (!isNoted && !past.isCutOff()) past.examineEach(candidates, reader -> addOrders(reader, soFar, orders));
            if (orders.size() == known) return false;
            for (var order : orders.subList(known, orders.size()))
                edges.add(txns.writer(order.before), txns.writer(order.after), WW_CAUSAL);
            candidates = new Candidates(txns, new Components(edges.build(txns.count()), types));
        }
        noteCausalityUndecided();
        return false;
    }

    /**
     * Adds which versions must have been there before those that {@code reader} read, where the order has it the other way
     * round. Returns whether there are any.
     */
    private boolean addOrders(int reader, Components order, List<CausalOrder> orders) {
        int before = orders.size();
        for (int writer : past.known())
            for (int write = txns.firstStep(writer); write < txns.endStep(writer); write++) {
                int read = readOf(reader, write);
                boolean isOfAnother = read != NONE && txns.isSight(read) && txns.version(read) != txns.version(write);
                if (isOfAnother && order.mayPrecede(txns.writer(txns.version(read)), writer))
                    orders.add(new CausalOrder(txns.version(write), txns.version(read), reader));
            }
        return orders.size() > before;
    }

    private void note(Cycle cycle, List<CausalOrder> orders) {
        anomalies.noteCaseOfSingle(
                ofSessions ? "causality-violation-process" : cycle.name(),
                txns.evidence(withReaders(cycle.transactions(), orders)).ofCycle(cycle.dependencies()),
                () -> cycle.tell(
                        txns,
                        (from, to, type, fromName, toName) -> type == WW_CAUSAL
                                ? because(orders, from, to, fromName, toName)
                                : dependencies.because(from, to, type, fromName, toName)));
    }

    /** And those whose reads say in which order two of these wrote. */
    private int[] withReaders(int[] transactions, List<CausalOrder> orders) {
        var writers = Arrays.stream(transactions).boxed().collect(Collectors.toSet());
        var readers = orders.stream()
                .filter(order ->
                        writers.contains(txns.writer(order.before)) && writers.contains(txns.writer(order.after)))
                .mapToInt(CausalOrder::reader);
        return IntStream.concat(Arrays.stream(transactions), readers).distinct().toArray();
    }

    private String because(List<CausalOrder> orders, int from, int to, String fromName, String toName) {
        var order = orders.stream()
                .filter(each -> txns.writer(each.before) == from && txns.writer(each.after) == to)
                .findFirst()
                .orElseThrow();
        var before = PlainJson.show(txns.value(order.before));
        var after = PlainJson.show(txns.value(order.after));
        return toName + " wrote " + after + " to key " + PlainJson.show(txns.keyOf(order.after)) + " after " + before
                + ", which " + fromName + " wrote (" + txns.show(order.reader) + " read " + after
                + " and causally depends on the write of " + before + ")";
    }
}
