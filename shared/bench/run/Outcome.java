package bench.run;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.history.History;
import bench.steps.StepRule;
import bench.steps.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sim.event.Trace;
import sim.fault.FaultSchedule;

/**
 * One run of one seed, judged.
 *
 * @param opinion what is to be said of it
 * @param log what the nodes wrote, a line an entry
 * @param trace what the judge saw on the wire in a run of processes; empty for any other run
 * @param faults those that had an effect; {@link Trial#with(FaultSchedule)} repeats them
 */
public record Outcome(
        long seed,
        History<?> history,
        Opinion opinion,
        Stats stats,
        List<String> log,
        Optional<Trace> trace,
        FaultSchedule faults) {
    /** The type of an anomaly that no history shows: a node did what none may do. */
    public static final String NODE_FAILURE = "node failure";

    public static final String BUSY_MACHINE = "busy machine";

    /** A run without a trace. */
    public Outcome(long seed, History<?> history, Opinion opinion, Stats stats, List<String> log) {
        this(seed, history, opinion, stats, log, Optional.empty(), FaultSchedule.EMPTY);
    }

    /** Returns the outcome of a scripted cluster, which has no history and no checker. */
    public static Outcome withoutWorkload(long seed, List<Anomaly> anomalies, List<String> log) {
        var opinion = new Opinion(Findings.of(anomalies, null), anomalies, null);
        return new Outcome(seed, new History<>(List.of()), opinion, new Stats(0, 0, 0, 0, 0, 0), log);
    }

    /**
     * What was counted.
     *
     * @param oks operations answered with ok
     * @param serverMessages those of {@code allMessages} that no client sent or got
     * @param busiestNodeMessages those of {@code serverMessages} that one node sent or got: the one that has most
     * @param waitedNanos how long clients waited for all {@code oks} together
     * @param serverBytes the total size of {@code serverMessages} as lines of JSON
     * @param peerMessages those of {@code serverMessages} that went from one node to another
     * @param load is present if the clients' operations were generated, and not scripted. In an open loop, the other
     *     counts cover the load alone too, and leave out the messages by type and between peers.
     */
    public record Stats(
            long invocations,
            long oks,
            long allMessages,
            long serverMessages,
            long busiestNodeMessages,
            long waitedNanos,
            Map<String, Long> serverMessagesByType,
            long serverBytes,
            long peerMessages,
            Optional<LoadStats> load) {
        /** The counts of a run whose messages the judge did not carry. */
        public Stats(
                long invocations,
                long oks,
                long allMessages,
                long serverMessages,
                long busiestNodeMessages,
                long waitedNanos) {
            this(
                    invocations,
                    oks,
                    allMessages,
                    serverMessages,
                    busiestNodeMessages,
                    waitedNanos,
                    Map.of(),
                    0,
                    0,
                    Optional.empty());
        }

        /** Whether two runs have the same counts. A repeated run may still word its messages differently. */
        public boolean hasSameCounts(Stats other) {
            return withoutBytes().equals(other.withoutBytes());
        }

        private Stats withoutBytes() {
            return new Stats(
                    invocations,
                    oks,
                    allMessages,
                    serverMessages,
                    busiestNodeMessages,
                    waitedNanos,
                    serverMessagesByType,
                    0,
                    peerMessages,
                    load);
        }
    }

    public Verdict verdict() {
        return opinion.verdict();
    }

    public List<Anomaly> anomalies() {
        return opinion.anomalies();
    }

    /** Whether a node did what none may do. One that does usually does so on every seed, and it may take seconds to know. */
    public boolean hasNodeFailure() {
        return anomalies().stream().anyMatch(anomaly -> anomaly.type().equals(NODE_FAILURE));
    }

    /**
     * The first anomaly that fails it.
     *
     * @throws java.util.NoSuchElementException where it has not failed
     */
    public Anomaly gravest() {
        return anomalies().stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the step that broke a rule. */
    public Optional<Violation> violation() {
        return anomalies().stream()
                .flatMap(anomaly -> anomaly.symptom(Violation.class).stream())
                .findFirst();
    }

    /** Whether an anomaly of this type fails it. */
    public boolean failsFor(String type) {
        return failure(type).isPresent();
    }

    /** Returns the first anomaly of this type that fails the run. */
    public Optional<Anomaly> failure(String type) {
        return anomalies().stream()
                .filter(anomaly -> anomaly.type().equals(type) && anomaly.severity() == Anomaly.Severity.FAILS)
                .findFirst();
    }

    /** This run without its history and trace, for those who run thousands. */
    public Outcome withoutHistory() {
        return new Outcome(seed, new History<>(List.of()), opinion, stats, log);
    }

    /** Returns this run with {@code kept} as its only anomalies. */
    public Outcome withOnly(List<Anomaly> kept) {
        var narrowed = new Opinion(opinion.findings(), kept, opinion.vacuous(), opinion.remarks());
        return new Outcome(seed, history, narrowed, stats, log, trace, faults);
    }

    /**
     * Returns this run without remarks, and without a reason why it is vacuous. If it failed or broke a step rule, it
     * still says which step rules did not apply.
     */
    public Outcome withoutRemarks() {
        List<String> kept = opinion.remarks().stream()
                .filter(remark ->
                        StepRule.isNotAppliedRemark(remark) && (violation().isPresent() || verdict() == Verdict.FAIL))
                .toList();
        var bare = new Opinion(opinion.findings(), opinion.anomalies(), null, kept);
        return new Outcome(seed, history, bare, stats, log, trace, faults);
    }

    /** Returns this run as one that proves nothing, for this reason. */
    public Outcome vacuous(String reason) {
        var doubted = new Opinion(opinion.findings(), opinion.anomalies(), reason, opinion.remarks());
        return new Outcome(seed, history, doubted, stats, log, trace, faults);
    }

    /** This run, of which {@code anomaly} is to be said as well. */
    public Outcome with(Anomaly anomaly) {
        return new Outcome(seed, history, opinion.with(anomaly), stats, log, trace, faults);
    }

    Outcome remarking(String remark) {
        return new Outcome(seed, history, opinion.remarking(remark), stats, log, trace, faults);
    }

    /** Returns this run with {@code recorded} as its trace. */
    Outcome with(Trace recorded) {
        return new Outcome(seed, history, opinion, stats, log, Optional.of(recorded), faults);
    }
}
