package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Cycles.Edge;
import bench.checker.Cycles.Type;
import bench.checker.Sights.Sight;
import bench.checker.txn.ConsistencyModels;
import bench.checker.txn.ListAppendChecker;
import bench.checker.txn.MicroOp;
import bench.checker.txn.RegisterChecker;
import bench.checker.txn.Txn;
import bench.history.History;
import bench.history.Installation;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testing.FullRun;

/**
 * The checkers against Adya's definition, on small random histories: a model holds if in some order of installing the versions no
 * cycle that it forbids is there. All orders are tried. What the checkers cannot know they must not claim; and where they know
 * the order, from lists or because nodes declare it, they must come to the same.
 */
@FullRun
class TxnInstallationTest {
    private static final int HISTORIES = 5_000;

    private static final Map<String, Set<String>> FORBIDDEN = Stream.of(
                    "read-uncommitted",
                    "read-committed",
                    "monotonic-atomic-view",
                    "read-atomic",
                    "causal-cerone",
                    "strong-session-causal",
                    "consistent-view",
                    "snapshot-isolation",
                    "serializable",
                    "strong-session-read-committed",
                    "strong-session-snapshot-isolation",
                    "strong-session-serializable",
                    "strong-read-uncommitted",
                    "strong-read-committed",
                    "strong-snapshot-isolation",
                    "strict-serializable")
            .collect(Collectors.toMap(
                    Function.identity(),
                    model -> ConsistencyModels.forbiddenBy(List.of(model)),
                    (a, b) -> a,
                    LinkedHashMap::new));

    /** An order for each key. */
    private record Installed(Map<Object, List<Object>> values) {
        boolean follows(Txn txn) {
            for (var read : TxnBruteForceTest.outward(txn.txn(), true))
                for (var write : TxnBruteForceTest.outward(txn.txn(), false)) {
                    if (!read.key().equals(write.key())) continue;
                    var order = values.get(write.key());
                    if (order.indexOf(read.value()) > order.indexOf(write.value())) return false;
                }
            return true;
        }

        boolean isOlder(MicroOp read, MicroOp write) {
            var order = values.get(write.key());
            return order.indexOf(version(read).value()) < order.indexOf(write.value()); // nothing is before all
        }
    }

    // ---- what holds, by definition ----

    private static Set<String> models(Set<String> phenomena) {
        return FORBIDDEN.keySet().stream()
                .filter(model -> Collections.disjoint(FORBIDDEN.get(model), phenomena))
                .collect(Collectors.toSet());
    }

    private static Set<String> phenomena(List<Operation<Txn>> operations, Installed installed, List<Sight> sights) {
        var names = new HashSet<>(Cycles.namesOf(operations.size(), edges(operations, installed)));
        for (var sight : sights) if (installed.isOlder(sight.read(), sight.write())) names.addAll(sight.names());
        return names;
    }

    private static Set<Edge> edges(List<Operation<Txn>> operations, Installed installed) {
        var edges = new HashSet<>(TxnBruteForceTest.timeEdges(operations));
        for (int a = 0; a < operations.size(); a++)
            for (int b = 0; b < operations.size(); b++) if (a != b) addEdges(operations, a, b, installed, edges);
        return edges;
    }

    /** To the writers of all later versions, not of the next one only: what cycles there are is the same. */
    private static void addEdges(List<Operation<Txn>> operations, int a, int b, Installed installed, Set<Edge> edges) {
        for (var one : versions(operations, a))
            for (var other : versions(operations, b)) {
                if (!one.key().equals(other.key())) continue;
                if (!one.isRead() && other.isRead() && one.value().equals(other.value()))
                    edges.add(new Edge(a, b, Type.WR));
                if (other.isRead()) continue;
                var order = installed.values.get(other.key());
                boolean isBefore = order.indexOf(one.value()) < order.indexOf(other.value()); // nothing is before all
                if (isBefore) edges.add(new Edge(a, b, one.isRead() ? Type.RW : Type.WW));
            }
    }

    /** What a transaction installed and what it read of others; of a list that is its last element. */
    private static List<MicroOp> versions(List<Operation<Txn>> operations, int transaction) {
        var steps = operations.get(transaction).action().txn();
        if (steps.stream().noneMatch(step -> step.value() instanceof List || step.kind() == MicroOp.Kind.APPEND))
            return Stream.of(true, false)
                    .flatMap(reads -> TxnBruteForceTest.outward(steps, reads).stream())
                    .toList();
        return steps.stream().map(TxnInstallationTest::version).toList();
    }

    /** Of a list that was read its last element; and what was written. */
    private static MicroOp version(MicroOp step) {
        if (!(step.value() instanceof List<?> list)) return step;
        return new MicroOp(step.kind(), step.key(), list.isEmpty() ? null : list.getLast());
    }

    /**
     * Every order of the values that transactions leave installed in registers, but for those that Elle never thinks of: what a
     * transaction read is always before what it then wrote.
     */
    private static List<Installed> everyOrder(List<Operation<Txn>> operations) {
        var values = new LinkedHashMap<Object, List<Object>>();
        for (int i = 0; i < operations.size(); i++)
            for (var write :
                    TxnBruteForceTest.outward(operations.get(i).action().txn(), false))
                values.computeIfAbsent(write.key(), key -> new ArrayList<>()).add(write.value());
        List<Map<Object, List<Object>>> all = List.of(Map.of());
        for (var key : values.keySet()) {
            var longer = new ArrayList<Map<Object, List<Object>>>();
            for (var order : permutations(values.get(key)))
                for (var others : all) {
                    var more = new LinkedHashMap<>(others);
                    more.put(key, order);
                    longer.add(more);
                }
            all = longer;
        }
        return all.stream()
                .map(Installed::new)
                .filter(installed -> operations.stream().allMatch(operation -> installed.follows(operation.action())))
                .toList();
    }

    private static List<List<Object>> permutations(List<Object> values) {
        if (values.isEmpty()) return List.of(List.of());
        var all = new ArrayList<List<Object>>();
        for (var first : values) {
            var rest = new ArrayList<>(values);
            rest.remove(first);
            for (var tail : permutations(rest))
                all.add(Stream.concat(Stream.of(first), tail.stream()).toList());
        }
        return all;
    }

    // ---- what the checkers say ----

    private static Set<String> cycles(Set<String> phenomena) {
        return phenomena.stream()
                .filter(name -> Cycles.NAME.matcher(name).matches() || Sights.NAMES.contains(name))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Two that read the same and both wrote make a cycle in every order, but not the same one. */
    private static Set<String> cyclesAndLostUpdates(Set<String> phenomena) {
        var found = cycles(phenomena);
        if (phenomena.contains("lost-update")) found.add("lost-update");
        return found;
    }

    private static String told(List<Operation<Txn>> operations) {
        return operations.stream().map(Object::toString).collect(Collectors.joining("\n", "\n", ""));
    }

    /** Each stronger than the one before by what somebody may miss of a transaction that it knows of. */
    private static final List<String> BY_SIGHT =
            List.of("read-committed", "monotonic-atomic-view", "read-atomic", "causal-cerone", "strong-session-causal");

    /** Counts the histories that only the weaker of two neighbours allows. */
    private static void tellApart(Set<String> models, int[] apart) {
        for (int i = 0; i < apart.length; i++)
            if (models.contains(BY_SIGHT.get(i)) && !models.contains(BY_SIGHT.get(i + 1))) apart[i]++;
    }

    private static void assertToldApart(int[] apart) {
        assertTrue(Arrays.stream(apart).allMatch(count -> count >= 5), () -> BY_SIGHT + ": " + Arrays.toString(apart));
    }

    private static void assertOneSided(int holding, int cases) {
        assertTrue(holding > cases / 50 && holding < cases * 49 / 50, holding + " of " + cases + " are serializable");
    }

    @Test
    void listsThatAreReadToTheEndTellAll() {
        var random = new Random(11);
        var checker = new ListAppendChecker(List.of("read-uncommitted"), 100, 1);
        int serializable = 0;
        var apart = new int[BY_SIGHT.size() - 1];
        for (int i = 0; i < HISTORIES; i++) {
            var orders = new LinkedHashMap<Object, List<Object>>();
            var history = SmallHistories.listsReadToTheEnd(random, orders);
            var operations = history.operations();
            var expected = models(phenomena(operations, new Installed(orders), Sights.in(operations)));
            var found = models(cycles(checker.check(history).phenomena()));
            assertEquals(expected, found, () -> told(operations));
            if (expected.contains("serializable")) serializable++;
            tellApart(expected, apart);
        }
        assertOneSided(serializable, HISTORIES);
        assertToldApart(apart);
    }

    @Test
    void registersWhoseOrderNodesDeclareTellAll() {
        var random = new Random(13);
        var checker = new RegisterChecker(List.of("read-uncommitted"), 100, 1);
        int serializable = 0;
        var apart = new int[BY_SIGHT.size() - 1];
        for (int i = 0; i < HISTORIES; i++) {
            var history = committedReads(random);
            var operations = history.operations();
            var orders = everyOrder(operations);
            if (orders.isEmpty()) continue; // cyclic versions
            var installed = orders.get(random.nextInt(orders.size()));
            var expected = models(phenomena(operations, installed, Sights.in(operations)));
            var found = models(
                    cycles(checker.check(history.with(declared(installed))).phenomena()));
            assertEquals(expected, found, () -> installed + told(operations));
            if (expected.contains("serializable")) serializable++;
            tellApart(expected, apart);
        }
        assertOneSided(serializable, HISTORIES);
        assertToldApart(apart);
    }

    /** Registers of which nobody reads what its writer wrote over itself, or its own writes before it made them. */
    private static History<Txn> committedReads(Random random) {
        var checker = new RegisterChecker(List.of("read-committed"), 100, 1);
        while (true) {
            var history = SmallHistories.registers(random);
            boolean isOwnFuture = history.operations().stream()
                    .anyMatch(operation ->
                            TxnBruteForceTest.dependsOnItself(operation.action().txn()));
            if (!isOwnFuture && Collections.disjoint(checker.check(history).phenomena(), List.of("G1b", "own-future")))
                return history;
        }
    }

    private static List<Installation> declared(Installed installed) {
        var declared = new ArrayList<Installation>();
        installed.values.forEach(
                (key, values) -> values.forEach(value -> declared.add(new Installation("n0", key, value))));
        return declared;
    }

    /**
     * A model that holds in some order is never ruled out. One that holds in none is, but where that takes cases: where each
     * order has a cycle, and no cycle is there in all of them.
     */
    @Test
    @FullRun
    void registersAreNotJudgedByWhatCannotBeKnown() {
        var random = new Random(15);
        var checker = new RegisterChecker(List.of("read-uncommitted"), 100, 1);
        int wrong = 0;
        int missed = 0;
        for (int i = 0; i < HISTORIES / 2; i++) {
            var history = committedReads(random);
            var operations = history.operations();
            var orders = everyOrder(operations);
            if (orders.isEmpty()) continue; // cyclic versions
            var possible = new HashSet<String>();
            var sights = Sights.in(operations);
            for (var order : orders) possible.addAll(models(phenomena(operations, order, sights)));
            var found = checker.check(history).phenomena();
            // Who reads past its own write may lose an update too, which no order of versions shows.
            if (found.contains("lost-update") && (found.contains("internal") || found.contains("internal-nil")))
                continue;
            var left = models(cyclesAndLostUpdates(found));
            assertTrue(
                    left.containsAll(possible),
                    () -> possible + " are possible, " + left + " are left" + told(operations));
            if (left.size() > possible.size()) assertNeedsCases(left, operations, orders);
            wrong += FORBIDDEN.size() - possible.size();
            missed += left.size() - possible.size();
        }
        assertTrue(missed < wrong * 0.01, missed + " of " + wrong + " were missed");
    }

    private static void assertNeedsCases(Set<String> left, List<Operation<Txn>> operations, List<Installed> orders) {
        var inAll = edges(operations, orders.getFirst());
        for (var order : orders) inAll.retainAll(edges(operations, order));
        var withoutCases = models(Cycles.namesOf(operations.size(), inAll));
        assertTrue(
                withoutCases.containsAll(left),
                () -> left + " are left, but what is in every order leaves only " + withoutCases + told(operations));
    }
}
