package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import bench.source.Reserve;
import bench.workload.JepsenModel;
import bench.workload.Options;
import bench.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import node.RpcError;

/** Makes a verdict of all that is known of a run. */
public final class Judge {
    /** Why a run that asked for partitions is vacuous if it got none. */
    public static final String NO_PARTITION = "no partition separated any nodes";

    private static final String MEMORY_IS_FULL = "the memory is full";
    private static final double SHORT_HOP_MILLIS = 5; // a thousand of them fit into the time that a client waits

    private Judge() {}

    /**
     * What is to be said of a run.
     *
     * @param findings what the workload's checker says
     * @param anomalies everything that is wrong, the checker's findings among them
     * @param vacuous why the run shows nothing; null where it shows something
     * @param remarks what is worth knowing, and need not be the nodes' fault
     */
    public record Opinion(Findings findings, List<Anomaly> anomalies, String vacuous, List<String> remarks) {
        public Opinion(Findings findings, List<Anomaly> anomalies, String vacuous) {
            this(findings, anomalies, vacuous, List.of());
        }

        /** This opinion, with one more remark. */
        public Opinion remarking(String remark) {
            return new Opinion(
                    findings,
                    anomalies,
                    vacuous,
                    Stream.concat(remarks.stream(), Stream.of(remark)).toList());
        }

        public Verdict verdict() {
            boolean failed = anomalies.stream().anyMatch(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS);
            return failed ? Verdict.FAIL : vacuous != null ? Verdict.VACUOUS : Verdict.PASS;
        }

        Opinion with(Anomaly anomaly) {
            var more = new ArrayList<>(anomalies);
            more.add(anomaly);
            return new Opinion(findings, List.copyOf(more), vacuous, remarks);
        }
    }

    /**
     * Judges a run by its history, whoever made it.
     *
     * @param trial what is asked of it; its limits need more than a history and are passed over
     * @throws bench.history.BadHistory where no run can have left it
     */
    public static <A> Opinion judge(History<A> history, Workload<A> workload, Trial trial) {
        var findings = workload.checker(trial.options()).check(history);
        var anomalies = new ArrayList<>(findings.anomalies());
        anomalies.addAll(beyondTheChecker(history, trial.options(), Map.of()));
        anomalies.replaceAll(trial.strictness()::apply);
        return new Opinion(findings, List.copyOf(anomalies), findings.vacuous(), asRemarks(mostlyUnanswered(history)));
    }

    /**
     * Judges a history by a model alone. It need not have successful operations of every kind, and it passes if it is
     * trivially correct. Warnings about other properties are left out.
     */
    public static <A> Opinion judge(History<A> history, JepsenModel<A> model, Trial trial) {
        var findings = model.checker().apply(trial.options()).check(history);
        var anomalies = findings.anomalies().stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS
                        || anomaly.type().equals("cycle-search-timeout"))
                .map(trial.strictness()::apply)
                .toList();
        boolean isTrivial = findings.vacuous() != null && findings.undecided().isEmpty();
        var opinion = new Opinion(findings, anomalies, isTrivial ? null : findings.vacuous());
        return isTrivial && anomalies.isEmpty()
                ? opinion.remarking("this is weak evidence: " + findings.vacuous())
                : opinion;
    }

    static <A> Outcome judge(long seed, WorkloadRun<A> run) {
        var engine = run.engine();
        var workload = run.workload();
        var trial = run.trial();
        var history = run.history();
        long invocations = count(history, Op.Type.INVOKE);
        long oks = count(history, Op.Type.OK);
        var traffic = engine.network().traffic();
        var checker = trial.schedule().isPresent() // a search delays messages without recording a fault
                ? workload.checker(trial.options())
                : workload.checker(trial.options(), run.appliedFaults());
        var findings = checker.check(history);

        var anomalies = new ArrayList<Anomaly>();
        for (var failure : engine.incidents().failures()) {
            anomalies.add(
                    switch (failure.reason()) {
                        case MISCONDUCT -> Anomaly.fails(Outcome.NODE_FAILURE, 1, failure.text());
                        case RUNAWAY -> new Symptom.Runaway().fails(Outcome.NODE_FAILURE, failure.text());
                        case INVARIANT -> new Symptom.BrokenInvariant().fails(Outcome.NODE_FAILURE, failure.text());
                    });
        }
        run.malformed().ifPresent(anomalies::add);
        boolean isSound = anomalies.isEmpty(); // else more follows from what is wrong already
        if (!run.wasCutShort()) anomalies.addAll(findings.anomalies()); // else nodes had no time to agree
        engine.incidents()
                .warnings()
                .forEach((warning, count) -> anomalies.add(Anomaly.warns(warning.type(), count, warning.text())));
        var remarks = List.<String>of();
        if (trial.stress().isPresent()) {
            anomalies.removeIf(anomaly -> !ShortRuns.isAboutSafety(anomaly));
            if (isSound) {
                boolean mustRecover = trial.stress().get().requiresRecovery();
                run.livenessAnomalies(Set.of()).forEach(found -> anomalies.add(mustRecover ? found.strict() : found));
                if (mustRecover) run.missedFailover().ifPresent(anomalies::add);
            }
        } else if (isSound && trial.schedule().isEmpty()) { // a few operations may well all fail
            anomalies.addAll(beyondTheChecker(history, trial.options(), run.excused()));
            anomalies.addAll(trial.limits()
                    .check((double) traffic.servers() / Math.max(1, invocations), findings.stableLatencyMillis()));
            boolean mayBeHeldUp =
                    engine.faults().log().hasHeldUp() || trial.options().latencyMillis() > SHORT_HOP_MILLIS;
            if (mayBeHeldUp) remarks = asRemarks(mostlyUnanswered(history));
            else anomalies.addAll(mostlyUnanswered(history));
            anomalies.addAll(run.livenessAnomalies(reportedAsFailing(history, !mayBeHeldUp)));
            remarks = Stream.concat(remarks.stream(), run.remarks().stream()).toList();
        }
        var spared = IdleFaults.reason(engine, trial).orElse(null);
        var vacuous = spared != null
                ? spared
                : traffic.neverArrived() ? "no message between nodes arrived" : findings.vacuous();
        if (vacuous != null && trial.options().rate() == 0) vacuous += ", because --rate 0 generates no operations";
        anomalies.replaceAll(trial.strictness()::apply);
        boolean showsNothing = // not so where faults have missed, or there was too much to decide
                traffic.neverArrived()
                        || findings.vacuous() != null && findings.undecided().isEmpty();
        if (showsNothing && isSound)
            anomalies.removeIf(anomaly -> anomaly.severity() == Anomaly.Severity.WARNS
                    && (traffic.neverArrived() || !findings.anomalies().contains(anomaly))); // the checker's say why
        return new Outcome(
                seed,
                history,
                new Opinion(findings, List.copyOf(anomalies), vacuous, remarks),
                new Outcome.Stats(
                        invocations,
                        oks,
                        traffic.all(),
                        traffic.servers(),
                        traffic.busiest(engine.nodeIds()),
                        waitedNanos(history),
                        traffic.serversByType()),
                run.log(),
                Optional.empty(),
                run.appliedFaults());
    }

    private static long waitedNanos(History<?> history) {
        var answered = history.operations().stream().filter(Operation::isOk);
        return answered.mapToLong(each -> each.endNanos() - each.startNanos()).sum();
    }

    /** Whether the memory was full: where Java was about to link something it says so only in the cause. */
    public static boolean isOfMemory(Throwable problem) {
        return Stream.iterate(problem, each -> each != null, Throwable::getCause)
                .anyMatch(OutOfMemoryError.class::isInstance);
    }

    /** What {@code run} gives. Where it fills the memory, that can go now, and it is all that is left to be said. */
    public static <A> Optional<Outcome> withinMemory(
            long seed, Workload<A> workload, Trial trial, Supplier<Optional<Outcome>> run) {
        try {
            return run.get();
        } catch (OutOfMemoryError | LinkageError e) {
            if (!isOfMemory(e)) throw e;
            Reserve.release();
            return Optional.of(overfull(seed, workload, trial));
        }
    }

    /** Whether {@code outcome} is that of a run that filled the memory, or of one beside it. */
    public static boolean wasOverfull(Outcome outcome) {
        return outcome.anomalies().stream().anyMatch(anomaly -> anomaly.text().startsWith(MEMORY_IS_FULL));
    }

    private static <A> Outcome overfull(long seed, Workload<A> workload, Trial trial) {
        var history = new History<A>(List.of());
        var findings = workload.checker(trial.options()).check(history);
        var text = MEMORY_IS_FULL + " (" + (Runtime.getRuntime().maxMemory() >> 20)
                + " MB). Check whether the nodes' state or messages grow without bound. If not, use a smaller run, or"
                + " allow more memory with JAVA_TOOL_OPTIONS=-Xmx8g";
        var anomalies = List.of(new Symptom.Runaway().fails(Outcome.NODE_FAILURE, text));
        return new Outcome(
                seed,
                history,
                new Opinion(findings, anomalies, findings.vacuous()),
                new Outcome.Stats(0, 0, 0, 0, 0, 0),
                List.of());
    }

    /**
     * What Maelstrom asks of every workload.
     *
     * @param excused how many operations of a kind nobody was there to answer
     */
    private static List<Anomaly> beyondTheChecker(History<?> history, Options options, Map<String, Long> excused) {
        var owed = new TreeMap<String, Long>(); // by kind
        for (var op : history.ops()) if (op.type() == Op.Type.INVOKE && !isCrash(op)) owed.merge(op.f(), 1L, Long::sum);
        excused.forEach((f, count) -> owed.merge(f, -count, Long::sum));
        var anomalies = new ArrayList<>(neverOk(history, owed));
        long allOwed = owed.values().stream().mapToLong(Long::longValue).sum();
        anomalies.addAll(availability(options.availability(), allOwed, count(history, Op.Type.OK)));
        return anomalies;
    }

    private static long count(History<?> history, Op.Type type) {
        return history.ops().stream().filter(op -> op.type() == type).count();
    }

    /** Kafka's clients crash on purpose: no node could answer that, though Maelstrom counts it as unanswered. */
    public static boolean isCrash(Op<?> op) {
        return op.f().equals("crash");
    }

    /** Jepsen asks that of each kind of operation at least one succeed. First come those whose error tells most. */
    private static List<Anomaly> neverOk(History<?> history, Map<String, Long> owed) {
        var missing = new TreeMap<>(owed);
        missing.values().removeIf(count -> count <= 0);
        for (var op : history.ops()) if (op.type() == Op.Type.OK) missing.remove(op.f());
        return missing.keySet().stream()
                .map(f -> firstError(history, f).orElse(new NeverOk(f, "", Optional.empty(), 0)))
                .sorted(Comparator.comparing(NeverOk::tellsLittle))
                .map(kind -> new Symptom.NeverOk(kind.f, kind.code)
                        .fails("never ok", "no " + kind.f + " succeeded" + kind.error))
                .toList();
    }

    /** @param tellsLittle from 0, for the error of which most can be learned, to 2 */
    private record NeverOk(String f, String error, Optional<Integer> code, int tellsLittle) {}

    private static Optional<NeverOk> firstError(History<?> history, String f) {
        return history.ops().stream()
                .filter(op -> op.error() != null && op.f().equals(f))
                .findFirst()
                .map(op -> new NeverOk(f, "; the first error: " + op.error(), op.errorCode(), tellsLittle(op)));
    }

    /** A right node too may refuse an operation for what the key holds; and who is silent may wait for the one that is wrong. */
    private static int tellsLittle(Op<?> op) {
        boolean isOfTheValue = op.isError(RpcError.KEY_DOES_NOT_EXIST) || op.isError(RpcError.PRECONDITION_FAILED);
        return isOfTheValue ? 2 : op.isError(RpcError.TIMEOUT) ? 1 : 0;
    }

    /** One success of each kind is enough for Jepsen, however many time out. Where there is not one, that is said already. */
    private static List<Anomaly> mostlyUnanswered(History<?> history) {
        var timeouts = new TreeMap<String, List<Op<?>>>(); // by kind
        for (var op : history.ops())
            if (op.isError(RpcError.TIMEOUT))
                timeouts.computeIfAbsent(op.f(), f -> new ArrayList<>()).add(op);
        var anomalies = new ArrayList<Anomaly>();
        timeouts.forEach((f, silent) -> {
            var ended = history.ops().stream()
                    .filter(op -> op.type() != Op.Type.INVOKE && op.f().equals(f))
                    .toList();
            if (2 * silent.size() <= ended.size() || ended.stream().noneMatch(op -> op.type() == Op.Type.OK)) return;
            var text = silent.size() + " of " + ended.size() + " " + f + " operations timed out";
            anomalies.add(new Anomaly(
                    "mostly unanswered", silent.size(), text, Anomaly.Severity.WARNS, Evidence.of(silent.getFirst())));
        });
        return anomalies;
    }

    /** Returns the types of operation that are reported as {@code never ok} or as {@code mostly unanswered}. */
    private static Set<String> reportedAsFailing(History<?> history, boolean warnsOfMostlyUnanswered) {
        var types = new HashSet<String>();
        history.ops().stream().filter(op -> op.error() != null).forEach(op -> types.add(op.f()));
        if (!types.isEmpty()) {
            history.ops().stream().filter(op -> op.type() == Op.Type.OK).forEach(op -> types.remove(op.f()));
        }
        if (warnsOfMostlyUnanswered) {
            for (Anomaly anomaly : mostlyUnanswered(history)) {
                types.add(
                        history.ops().get(anomaly.evidence().lines().getFirst()).f());
            }
        }
        return types;
    }

    /** A right node too may have to wait. */
    private static List<String> asRemarks(List<Anomaly> unanswered) {
        return unanswered.stream()
                .map(anomaly -> anomaly.text() + ", possibly because of faults or latency")
                .toList();
    }

    /** @param owed how many operations somebody was there to answer */
    private static List<Anomaly> availability(Double asked, long owed, long oks) {
        if (asked == null || owed == 0 || (double) oks / owed >= asked) return List.of();
        var text = owed - oks + " of " + owed + " operations did not succeed";
        return List.of(Anomaly.fails("unavailable", owed - oks, text));
    }
}
