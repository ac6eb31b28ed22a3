package score;

import bench.check.CheckResult;
import bench.checker.Anomaly;
import bench.run.Durability;
import bench.run.Limits;
import bench.run.Verdict;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import sim.fault.Fault;

/**
 * What a node costs and which faults it survives, over all seeds.
 *
 * @param verdict over all of the stage's runs: {@code pass}, {@code fail} or {@code vacuous}
 * @param problem the first failure, or a bug that more seeds are known to show; empty if there is none
 * @param flaw what is wrong with one of the course's designs, in these runs or in others; otherwise empty
 * @param cost measured in the stage's first run
 * @param survived the faults that it survives when each is added to the stage's last run
 * @param failedUnder the faults that break it
 * @param unseen the faults under which every seed was vacuous, usually because they found nothing to hit
 * @param contested the further runs under each fault that broke only one of two compared nodes
 * @param durability which crashes an acknowledged write survives; null if the runs cannot tell
 * @param codeLines without imports, comments and blank lines; 0 for a program
 * @param boundPerOp the {@link Bound} on server messages per operation
 * @param isOnFront whether it is on the Pareto {@link Front}
 * @param origin null in some older files
 */
public record Row(
        String name,
        String idea,
        String source,
        String verdict,
        String problem,
        String flaw,
        Cost cost,
        List<String> survived,
        List<String> failedUnder,
        List<String> unseen,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Tally> contested,
        Durability durability,
        long codeLines,
        double boundPerOp,
        boolean isOnFront,
        @JsonInclude(JsonInclude.Include.NON_NULL) Origin origin) {
    /** Ends a problem that only a stronger consistency model than the task's forbids. */
    static final String BEYOND_THE_TASK = " under a stronger model";

    /** These flaws need no further word. */
    private static final Set<String> PLAIN_FAILURES =
            Set.of(Limits.TOO_SLOW, Limits.TOO_MANY_MESSAGES, "unavailable", "wrong final read");

    /** A run that sends more takes gigabytes of memory, and many times as long as others. */
    private static final double HEAVY_RUN_BYTES = 200e6;

    /** A row may come from a damaged file, or from an older one. */
    public Row {
        Stream.of(name, verdict, problem, cost.serverMsgsPerOp(), survived, failedUnder, unseen)
                .forEach(Objects::requireNonNull);
        StoredVerdict current = new StoredVerdict(verdict, problem).migrated();
        verdict = current.verdict();
        problem = current.problem();
        flaw = Objects.requireNonNullElse(flaw, "");
        contested = contested == null ? Map.of() : new TreeMap<>(Map.copyOf(contested));
        boolean isRight = isRight(verdict, problem, flaw);
        if (durability != null && failedUnder.contains(Fault.CRASH.word())) {
            durability = Durability.NONE;
        } else if (durability != Durability.NONE && !(isRight && survived.contains(Fault.CRASH.word()))) {
            // The experiment tries one moment, so it can refute durability, but a claim also takes runs with crashes.
            durability = null;
        }
    }

    public boolean passes() {
        return verdict.equals(Verdict.PASS.word());
    }

    /** Whether it passes, and no other run is known to show a flaw. */
    @JsonIgnore
    public boolean isRight() {
        return isRight(verdict, problem, flaw);
    }

    private static boolean isRight(String verdict, String problem, String flaw) {
        return verdict.equals(Verdict.PASS.word()) && problem.isEmpty() && flaw.isEmpty();
    }

    /** A program gets no added faults, and neither does a node that fails a quick measurement without them. */
    boolean ranUnderFaults() {
        return !survived.isEmpty() || !failedUnder.isEmpty();
    }

    boolean ranAsProcesses() {
        return origin != null && origin.asProcesses();
    }

    public Samples samples() {
        return origin == null ? Samples.NONE : origin.bySeed();
    }

    /** Returns the number of seeds that all passing rows have, or 0 if none has any. */
    public static int sharedSeeds(List<Row> rows) {
        return rows.stream()
                .filter(Row::passes)
                .mapToInt(row -> row.samples().seeds())
                .filter(seeds -> seeds > 0)
                .min()
                .orElse(0);
    }

    /** Returns the row with the figures of at most this many seeds, or of all for 0. */
    public Row onFirst(int seeds) {
        return seeds > 0 && seeds < samples().seeds() ? with(samples().first(seeds)) : this;
    }

    /** Returns a rounded figure, or nothing if a failure kept this row from the seeds that the table shares. */
    public String cellAmong(List<Row> table, Figure figure) {
        boolean endedEarly = !passes() && !isHeavyFailure() && samples().seeds() < sharedSeeds(table);
        return endedEarly ? "" : figure.cell(cost.figures());
    }

    /** Whether it fails anyway, and its runs are too large to be worth more seeds. */
    boolean isHeavyFailure() {
        return !passes() && cost.figures().getOrDefault(Figure.BYTES, 0.0) * cost.ops() > HEAVY_RUN_BYTES;
    }

    int durabilityRank() {
        return durability == null ? 0 : durability.ordinal();
    }

    /** Returns the faults that broke this node, and that the other survived. */
    List<String> failsUnlike(Row other) {
        return failedUnder.stream().filter(other.survived::contains).toList();
    }

    Tally tally(String fault) {
        return contested.getOrDefault(fault, Tally.NONE);
    }

    /**
     * Names the anomaly, and gives a command that repeats it, for each fault that broke this node but not its rival.
     *
     * @param check the command up to its options, quoted for a shell
     */
    public String replays(Markup markup, String check) {
        var blocks = new ArrayList<String>();
        contested.forEach((fault, tally) -> {
            if (tally.example() != null) {
                String sentence = "Under %s, %s fails with the anomaly \"%s\". To see why:"
                        .formatted(
                                markup.literal(fault),
                                markup.literal(name),
                                markup.sentence(tally.example().anomaly()));
                blocks.add(markup.paragraph(sentence)
                        + markup.commandLine(
                                check + " " + markup.quoted(tally.example().options())));
            }
        });
        return Markup.join(blocks);
    }

    Row onFront() {
        return copy(name, verdict, problem, cost, true, origin);
    }

    /** Adds further seeds of the measured run. What they find counts for the verdict too. */
    Row followedBy(CheckResult more) {
        boolean fails = more.verdict() == Verdict.FAIL;
        String newProblem = (fails && passes()) || problem.isEmpty() ? problemOf(more.anomalies()) : problem;
        return copy(name, fails ? Verdict.FAIL.word() : verdict, newProblem, cost, isOnFront, origin)
                .with(samples().followedBy(more.measured()));
    }

    public Row with(String newName, Origin newOrigin) {
        return copy(newName, verdict, problem, cost, isOnFront, newOrigin);
    }

    Row with(Samples samples) {
        return copy(name, verdict, problem, Cost.of(samples), isOnFront, origin.with(samples));
    }

    Row with(Fault fault, Tally tally) {
        var tallies = new TreeMap<>(contested);
        tallies.put(fault.word(), tally);
        return failingUnder(tally.failed() > 0 ? Set.of(fault) : Set.of(), tallies, durability);
    }

    Row with(Durability confirmed) {
        return failingUnder(Set.of(), contested, confirmed);
    }

    /** Adds what other runs have shown. */
    Row knownToFailUnder(Set<Fault> faults) {
        return ranUnderFaults() ? failingUnder(faults, contested, durability) : this;
    }

    private Row failingUnder(Set<Fault> faults, Map<String, Tally> tallies, Durability newDurability) {
        List<String> harmful = Stream.of(Fault.values())
                .filter(each -> failedUnder.contains(each.word()) || faults.contains(each))
                .map(Fault::word)
                .toList();
        List<String> harmless =
                survived.stream().filter(word -> !harmful.contains(word)).toList();
        return new Row(
                name,
                idea,
                source,
                verdict,
                problem,
                flaw,
                cost,
                harmless,
                harmful,
                unseen.stream().filter(word -> !harmful.contains(word)).toList(),
                tallies,
                newDurability,
                codeLines,
                boundPerOp,
                isOnFront,
                origin);
    }

    private Row copy(
            String newName,
            String newVerdict,
            String newProblem,
            Cost newCost,
            boolean newIsOnFront,
            Origin newOrigin) {
        return new Row(
                newName,
                idea,
                source,
                newVerdict,
                newProblem,
                flaw,
                newCost,
                survived,
                failedUnder,
                unseen,
                contested,
                durability,
                codeLines,
                boundPerOp,
                newIsOnFront,
                newOrigin);
    }

    /** Names the first anomaly that fails a run. It is empty if there is none. */
    static String problemOf(List<Anomaly> anomalies) {
        return anomalies.stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)
                .findFirst()
                .map(Anomaly::type)
                .orElse("");
    }

    public String verdictCell() {
        return verdictCell(verdict, problem, flaw);
    }

    /**
     * Returns the verdict as every table shows it. A design is wrong if any run of its task fails, even if the measured
     * ones pass. A flaw that the task allows is less than that.
     */
    public static String verdictCell(String verdict, String problem, String flaw) {
        if (flaw.isEmpty()) {
            return problem.isEmpty() ? verdict : verdict + " (" + problem + ")";
        }
        if (PLAIN_FAILURES.contains(flaw)) {
            return flaw;
        }
        String outcome = verdict.equals(Verdict.PASS.word()) ? "passes" : verdict;
        return problem.endsWith(BEYOND_THE_TASK) ? outcome + "; " + flaw : "wrong (" + flaw + ")";
    }
}
