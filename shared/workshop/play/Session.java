package workshop.play;

import static workshop.play.PageState.NANOS_PER_MICRO;

import bench.check.CheckResult;
import bench.check.Explanations;
import bench.check.Replay;
import bench.checker.PlainJson;
import bench.history.BadHistory;
import bench.regression.TestFile;
import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Script;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.Nodes;
import bench.steps.StepRule;
import bench.support.UserError;
import bench.workload.Options;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import sim.fault.Effect;
import sim.fault.FaultSchedule;
import sim.fault.NodeChange;

/** A node, a seed, and what the user has done so far. A command that is refused changes nothing. */
public final class Session {
    public static final int MAX_NODES = 50;

    private static final Duration MAX_TIME = Duration.ofMinutes(10);
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Judge lets a load that is still on run for this long after the cursor and the last action. */
    private static final Duration JUDGED_LOAD = Duration.ofSeconds(10);

    /** @param timeNanos when the operations end if the run is judged, and otherwise the cursor */
    private record Position(Plan plan, long timeNanos, boolean isJudged) {}

    private final LiveSource source;
    private final long seed;
    private Trial base;
    private Operations<?> operations;
    private Position initial = new Position(Plan.EMPTY, 0, false);
    private Position position = initial;
    private Replay latest;
    private Judgement judgement;
    private boolean isBugHunt;
    private boolean isVerdictOutdated;

    /** What "Start over" or "Remove later actions" has replaced, until the next action. */
    private Optional<Position> discarded = Optional.empty();

    private int revision;

    private Session(LiveSource source, Trial trial, long seed) {
        UserError.unlessBetween("--node-count", trial.options().nodeCount(), 1, MAX_NODES);
        this.source = source;
        this.base = trial.with(Limits.NONE).with(trial.options().struckBy(false, Set.of()));
        this.seed = seed;
        this.operations = new Operations<>(trial.workload(), trial.options(), seed);
        refresh();
    }

    /**
     * Starts with no actions. The trial provides the workload and the cluster, but no operations or faults. A run of a
     * stage ends with its audit.
     */
    public static Session of(Path file, Trial trial, long seed) {
        return new Session(new LiveSource(file, Optional.empty()), trial.audited(), seed);
    }

    /** Starts a replicated service with no actions. Its own requests replace the trial's workload. */
    public static Session ofService(Path file, ServiceFiles files, Trial trial, long seed) {
        return new Session(new LiveSource(file, Optional.of(files)), trial, seed);
    }

    /** Starts with a check's shrunk failure, in the form in which {@code --save-test} writes it. */
    public static Session of(CheckResult failed) {
        Nodes nodes = failed.request().subject().simulator().orElseThrow().nodes();
        Failure shrunk = Explanations.shrunkFailure(failed).orElseThrow();
        return of(failed.request().target().file(), TestFile.asSaved(nodes, shrunk));
    }

    /** Starts with the operations and the faults of a run in which messages took random times. It needs its history. */
    static Session of(Path file, Failure failure) {
        Trial trial = failure.trial();
        var session = new Session(new LiveSource(file, Optional.empty()), trial, failure.seed());
        Outcome outcome = failure.outcome();
        Script script = trial.script().orElseGet(() -> Script.ofMainPhase(outcome.history(), trial.options()));
        if (script.cues().size() + 2 * outcome.faults().entries().size() > Plan.MAX_ACTIONS) {
            throw new UserError(
                    "the failing run has more than " + Plan.MAX_ACTIONS + " actions. Use --report to see it.");
        }
        Plan plan = Plan.of(script.countingFromSetUp(session.setUpNanos()), outcome.faults());
        // Faults outlast the time limit until the last reply, which a changed node may send sooner.
        long endNanos = Math.max(trial.options().timeLimit().toNanos(), plan.lastNanos());
        session.initial = new Position(plan, endNanos, true);
        session.moveTo(session.initial);
        return session;
    }

    public Path file() {
        return source.file();
    }

    /** Says that the user is looking for the node's bug, so that the page shows a diagnosis only on request. */
    public synchronized void markAsBugHunt() {
        isBugHunt = true;
    }

    /** Replays the actions if the source has been saved, and returns the revision. */
    synchronized int refresh() {
        if (source.refresh()) {
            revision++;
            if (source.problem().isEmpty()) {
                source.service().ifPresent(this::offerRequestsOf);
                moveTo(position);
            }
        }
        return revision;
    }

    private void offerRequestsOf(LoadedService service) {
        base = base.with(new ServiceCalls(service.requests()));
        operations = new Operations<>(base.workload(), base.options(), seed);
    }

    /** @throws UserError if the command cannot be carried out */
    synchronized PageState perform(Command.Timed request) {
        switch (request.command()) {
            case Command.Reload _ -> refresh();
            case Command.StartOver _ -> startOver();
            case Command.Undo _ -> undo();
            case Command.Judge _ -> moveTo(judged(request.time()));
            case Command.Advance _ when isInJudgedRun(request.time()) -> {} // Looking around keeps the verdict.
            case Command.Edit edit -> edit(edit, nanos(request.time()));
        }
        return state();
    }

    private boolean isInJudgedRun(long micros) {
        return position.isJudged() && micros <= latest.run().endNanos() / NANOS_PER_MICRO;
    }

    private void startOver() {
        Position before = position;
        moveTo(initial);
        isVerdictOutdated = false;
        if (!before.plan().equals(initial.plan())) {
            discarded = Optional.of(before);
        }
    }

    private void undo() {
        moveTo(discarded.orElseThrow(() -> new UserError("There is nothing to undo. Reload the page.")));
        discarded = Optional.empty();
    }

    /**
     * If the cursor has passed the repairs of a judged run, the user has seen them happen, so they become actions. So
     * does the pause of the load, which the user has not switched off.
     */
    private void edit(Command.Edit edit, long nowNanos) {
        Position before = position;
        boolean hasSeenRepairs = before.isJudged() && nowNanos >= before.timeNanos();
        Plan seen = hasSeenRepairs ? before.plan().endingAll(before.timeNanos()) : before.plan();
        Plan plan = new Editor(seen, latest, operations, base.options(), nowNanos).apply(edit);
        if (hasSeenRepairs && plan.hasLoadAt(before.timeNanos() - 1) && !(edit instanceof Command.Load)) {
            plan = plan.with(new Action.Load(Math.min(nowNanos, latest.run().endNanos() - setUpNanos()), true));
        }
        moveTo(new Position(plan, nowNanos, false));
        isVerdictOutdated |= before.isJudged();
        if (!plan.equals(before.plan())) {
            discarded = Optional.of(before).filter(_ -> edit instanceof Command.RemoveLater);
        }
    }

    /** Returns a JUnit test that makes the run that the last verdict is about. */
    synchronized String test() {
        if (source.service().isPresent()) {
            throw new UserError("A service's run cannot be saved as a test. Write one with @SimulationTest.");
        }
        if (!position.isJudged()) {
            throw new UserError("Judge the run first.");
        }
        Replay run = judgement.run();
        return TestFile.source(savedTest().className(), source.file(), run.trial(), run.outcome());
    }

    private SavedTest savedTest() {
        return SavedTest.of(
                source.file(),
                List.of(source.file(), base.options(), seed, position, verdict())
                        .toString());
    }

    /** Converts a time of the page to one that counts from the end of set-up. */
    private long nanos(long micros) {
        if (micros > MAX_TIME.toNanos() / NANOS_PER_MICRO) {
            throw new UserError(
                    "A run can last at most " + MAX_TIME.toMinutes() + " simulated minutes. Go back, or start over.");
        }
        long setUpMicros = setUpNanos() / NANOS_PER_MICRO;
        return (Math.max(setUpMicros, micros) - setUpMicros) * NANOS_PER_MICRO;
    }

    private long setUpNanos() {
        nodes(); // Without them there is no run.
        return latest.run().setUpNanos();
    }

    private Nodes nodes() {
        return source.nodes().orElseThrow(() -> new UserError("The node cannot run. Fix it, and save the file."));
    }

    /**
     * Ends the run at the cursor or after all that lies ahead of it, including a failure. A background load runs on
     * for longer. Paused nodes resume first, because otherwise even a correct node's clients would time out.
     */
    private Position judged(long cursorMicros) {
        if (position.isJudged()) {
            return position;
        }
        long plannedNanos = Math.max(nanos(cursorMicros), position.plan().lastNanos());
        boolean hasLoad = position.plan().hasLoadAt(plannedNanos);
        Plan plan = position.plan().ending(plannedNanos, effect -> hasLoad && effect instanceof Effect.Pause);
        Replay ahead = beyond(plan, plannedNanos);
        long lastNanos = LongStream.of(
                        plannedNanos + (hasLoad ? JUDGED_LOAD.toNanos() : 0),
                        initial.timeNanos(),
                        lastDelayEndNanos(ahead),
                        failureNanos(ahead),
                        failureNanos(latest))
                .max()
                .orElseThrow();
        return new Position(plan, (lastNanos / NANOS_PER_MILLI + 1) * NANOS_PER_MILLI, true);
    }

    /** A fault of a message waits for the next one on its link, so only a run shows when its delay ends. */
    private static long lastDelayEndNanos(Replay replay) {
        return replay.outcome().faults().entries().stream()
                .filter(FaultSchedule.OnMessage.class::isInstance)
                .map(FaultSchedule.OnMessage.class::cast)
                .mapToLong(fault -> fault.start().toNanos()
                        + fault.fate().delaysNanos().stream().reduce(0L, Math::max))
                .max()
                .orElse(0);
    }

    private static long failureNanos(Replay replay) {
        return replay.verdict() == Verdict.FAIL
                ? Findings.timeNanosOf(replay.outcome().gravest(), replay)
                        - replay.run().setUpNanos()
                : 0;
    }

    private void moveTo(Position next) {
        try {
            latest = next.isJudged() ? whole(next.plan(), next.timeNanos()) : beyond(next.plan(), next.timeNanos());
        } catch (BadHistory e) {
            throw new UserError("The checker cannot judge these requests: " + e.getMessage() + ". Remove one of them.");
        }
        position = next;
        judgement = next.isJudged()
                        && latest.verdict() == Verdict.FAIL
                        && source.service().isEmpty()
                ? Judgement.ofFailure(latest, next.plan(), plan -> whole(plan, next.timeNanos()), source)
                : Judgement.withoutDiagnosis(latest);
        revision++;
    }

    private Replay beyond(Plan plan, long cursorNanos) {
        return Replay.beyond(cursorNanos, nodes(), trial(plan, 2 * MAX_TIME.toNanos()), seed);
    }

    /** The load and the faults that the plan leaves open last until {@code endNanos}. */
    private Replay whole(Plan plan, long endNanos) {
        Trial trial = trial(plan.ending(endNanos, _ -> true), endNanos);
        Replay plain = Replay.judged(nodes(), trial, seed);
        if (source.service().isPresent()) {
            return Replicas.compared(plain, source.service().get().fields());
        }
        // The further reads lengthen the run, which must not hide a failure of the shorter one.
        return FinalReads.addedTo(trial)
                .map(longer -> Replay.judged(nodes(), longer, seed))
                .filter(longer -> longer.verdict() == Verdict.FAIL || plain.verdict() != Verdict.FAIL)
                .orElse(plain);
    }

    private Trial trial(Plan plan, long endNanos) {
        Options options = base.options();
        Duration limit = Duration.ofNanos(Math.max(1, endNanos));
        return base.with(options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), limit))
                .with(operations.script(plan, endNanos))
                .with(plan.faults());
    }

    private PageState state() {
        String subject = source.name();
        String problem = source.problem().orElse("");
        if (latest == null) {
            return new PageState(
                    revision,
                    subject,
                    problem,
                    null,
                    0,
                    0,
                    false,
                    false,
                    List.of(),
                    "",
                    new PageState.Diagnosis("", List.of(), false, 0),
                    List.of(),
                    List.of(),
                    false,
                    List.of(),
                    0,
                    null,
                    null);
        }
        var run = ReportedRun.of(subject, "", latest.outcome(), Optional.of(latest.trace()));
        return new PageState(
                revision,
                subject,
                problem,
                HtmlReport.data(run, latest.run().originNanos()),
                setUpNanos() / NANOS_PER_MICRO,
                latest.run().endNanos() / NANOS_PER_MICRO,
                latest.run().wasStopped() && !latest.isFull(),
                position.isJudged(),
                Findings.of(judgement.run()),
                verdict(),
                new PageState.Diagnosis(
                        judgement.preface(),
                        judgement.diagnosis().lines(),
                        isBugHunt,
                        brokenStepNanos() / NANOS_PER_MICRO),
                notes(),
                PageState.rows(position.plan(), operations, latest),
                discarded.isPresent(),
                operations.examples(position.plan()),
                Math.ceilDiv(base.options().concurrency(), base.options().nodeCount()),
                savedTest(),
                source.service().map(LoadedService::fields).orElse(null));
    }

    /**
     * Prefers the step that the diagnosis blames, unless the anomaly names a step itself, the diagnosis is about another
     * run, or the user wants to find the bug.
     */
    private long brokenStepNanos() {
        if (latest.verdict() != Verdict.FAIL) {
            return 0;
        }
        return judgement
                .diagnosis()
                .stepNanos()
                .filter(_ -> latest.outcome().violation().isEmpty() && judgement.run() == latest && !isBugHunt)
                .orElseGet(() -> Findings.timeNanosOf(latest.outcome().gravest(), latest));
    }

    private String verdict() {
        if (latest.verdict() == Verdict.FAIL) {
            return "fail";
        }
        if (!position.isJudged()) {
            return "";
        }
        return latest.verdict() == Verdict.PASS && unreadKey().isEmpty() ? "pass" : "vacuous";
    }

    /** Returns a written key of which a run that would otherwise pass does not show the final value. */
    private Optional<Object> unreadKey() {
        return position.isJudged() && latest.verdict() == Verdict.PASS
                ? FinalReads.unanswered(latest)
                : Optional.empty();
    }

    private List<String> notes() {
        var notes = new ArrayList<String>();
        if (isVerdictOutdated && !position.isJudged()) {
            notes.add("This is no longer the run that was judged. Press Judge for a new verdict.");
        }
        if (latest.isFull()) {
            notes.add("The run stops here, at its limit of " + Replay.MAX_EVENTS + " events. Go back, or start over.");
        }
        if (latest.outcome().verdict() == Verdict.VACUOUS) {
            notes.add("This run proves nothing: " + latest.outcome().opinion().vacuous() + ".");
        }
        unreadKey()
                .ifPresent(key -> notes.add(
                        "This run proves nothing: no node served the final read of key " + PlainJson.show(key) + "."));
        latest.outcome().opinion().remarks().stream()
                .filter(StepRule::isNotAppliedRemark)
                .forEach(remark -> notes.add("In this run, " + remark + "."));
        judgement.excuse().ifPresent(notes::add);
        boolean hasNodeChange = position.plan().all(Action.InstantFault.class).stream()
                .anyMatch(fault -> fault.effect() instanceof NodeChange);
        if (hasNodeChange) {
            notes.add(
                    "The other nodes are not told when you add or retire a node, and a wiped node forgets its promises."
                            + " That can break a correct solution. Stage 8e's requests change members safely.");
        }
        return notes;
    }
}
