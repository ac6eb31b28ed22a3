package bench.checker.txn;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.Tally;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts the anomalies of one history, by type: those that fail the run and those that are worth a warning. */
final class Anomalies {
    private final Set<String> forbidden;
    private final Set<String> unwanted;
    private final Set<String> phenomena = new LinkedHashSet<>();
    private final Set<String> undecided = new LinkedHashSet<>();
    private final Set<String> undecidedFailures = new LinkedHashSet<>(); // those of them that would fail the run
    private final Map<String, Tally> failures = new LinkedHashMap<>(); // by type, as first noted
    private final Map<String, Tally> violations = new LinkedHashMap<>(); // failures that Maelstrom accepts
    private final Map<String, Tally> warnings = new LinkedHashMap<>();

    /**
     * @param forbidden the types that fail the run
     * @param unwanted those that are worth a warning even where nothing forbids them
     */
    Anomalies(Set<String> forbidden, Set<String> unwanted) {
        this.forbidden = forbidden;
        this.unwanted = unwanted;
    }

    boolean isForbidden(String type) {
        return forbidden.contains(type);
    }

    /** For the arguments see {@link Tally#add}. */
    void note(String type, Evidence evidence, Supplier<String> text) {
        phenomena.add(type);
        if (forbidden.contains(type))
            failures.computeIfAbsent(type, Tally::fails).add(evidence, text);
        else noteMissedByMaelstrom(type, evidence, text);
    }

    private void noteMissedByMaelstrom(String type, Evidence evidence, Supplier<String> text) {
        if (ConsistencyModels.isViolation(type, forbidden)) {
            violations.computeIfAbsent(type, Tally::violates).add(evidence, text);
        } else if (unwanted.contains(type)) {
            warnings.computeIfAbsent(type, Tally::warns).add(evidence, text);
        }
    }

    /** One that Maelstrom does not look for: it is reported unless a graver failure implies it. */
    void noteBeyond(String type, Evidence evidence, Supplier<String> text) {
        phenomena.add(type);
        boolean isTold = ConsistencyModels.implied(failures.keySet()).contains(type)
                || violations.keySet().stream().anyMatch(name -> type.equals(Visibility.general(name)));
        if (!isTold) {
            noteMissedByMaelstrom(type, evidence, text);
        }
    }

    /**
     * A case of {@code G-single-item} by its own name. Maelstrom never looks for the case itself, so it is
     * reported unless Maelstrom's search has found the general anomaly.
     */
    void noteCaseOfSingle(String type, Evidence evidence, Supplier<String> text) {
        var general = Visibility.general(type);
        if (failures.containsKey(general)) phenomena.add(type); // it is told already
        else noteBeyond(type, evidence, text);
    }

    /** Notes that it takes too long to tell whether there are such, which would fail the run. */
    void noteUndecided(Collection<String> types) {
        undecided.addAll(types);
        undecidedFailures.addAll(types);
    }

    /** The same of what Maelstrom does not see: the doubt is a warning, unless only our search could decide. */
    void noteUndecidedBeyond(Set<String> types) {
        undecided.addAll(types);
        noteUndecided(types.stream().filter(this::failsByItsOwnName).toList());
        var open = types.stream().filter(this::matters).toList();
        if (undecidedFailures.isEmpty() && !open.isEmpty()) warn("cycle-search-timeout", () -> tooManyWays(open));
    }

    /** See {@link #noteCaseOfSingle}. */
    private boolean failsByItsOwnName(String type) {
        var general = Visibility.general(type);
        return general != null && forbidden.contains(type) && !forbidden.contains(general);
    }

    /** Why nobody knows whether there is something that fails the run; null where that is known. */
    String whyUndecided() {
        return undecidedFailures.isEmpty() ? null : tooManyWays(undecidedFailures);
    }

    /** The types of which nobody knows whether there are any, forbidden or not. */
    Set<String> undecided() {
        return Set.copyOf(undecided);
    }

    private void warn(String type, Supplier<String> text) {
        warnings.computeIfAbsent(type, Tally::warns).add(Evidence.NONE, text);
    }

    private boolean matters(String type) {
        return forbidden.contains(type) || forbidden.contains(Visibility.general(type));
    }

    private static String tooManyWays(Collection<String> types) {
        return "the dependency graph has too many paths to check for " + String.join(" or ", types);
    }

    /** The types of all that were noted, forbidden or not. */
    Set<String> phenomena() {
        return Set.copyOf(phenomena);
    }

    /** First those that fail the run. */
    List<Anomaly> list() {
        return Stream.of(failures, violations, warnings)
                .flatMap(tallies -> tallies.values().stream())
                .map(Tally::anomaly)
                .toList();
    }
}
