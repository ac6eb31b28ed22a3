package workshop.watch;

import bench.support.UserError;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import workshop.AnomalyHint;
import workshop.CarryForward;
import workshop.FirstFailure;
import workshop.Status;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;

/**
 * The workshop's loop: shows the current exercise, judges it on every save, and obeys the learner's keys. One thread
 * does all of this, and the threads that read keys and the judge's events only queue tasks for it.
 */
public final class WatchSession {
    private final Workspace workspace;
    private final Solutions solutions;
    private final Screen screen;
    private final Baselines baselines;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private Exercise exercise;
    private Attempt attempt;
    private Checklist checklist = Checklist.START;
    private LivePage livePage = LivePage.NONE;
    private boolean isFirstTry;
    private boolean hasQuit;

    /** The page in view, if a later key or event changes it. */
    private enum LivePage {
        NONE,
        HINTS,
        AWAITED_EXPLANATION,
        LOG
    }

    WatchSession(Workspace workspace, Solutions solutions, Screen screen) {
        this.workspace = workspace;
        this.solutions = solutions;
        this.screen = screen;
        this.baselines = new Baselines(workspace);
    }

    /** Returns a session that takes over the terminal, or nothing if there is no terminal. */
    public static Optional<WatchSession> onTerminal(Workspace workspace, Solutions solutions) {
        return TerminalScreen.open().map(screen -> new WatchSession(workspace, solutions, screen));
    }

    /** Returns a session that prints plain lines, and reads a command per line. */
    public static WatchSession plain(Workspace workspace, Solutions solutions, Reader in, PrintWriter out) {
        return new WatchSession(workspace, solutions, new PlainScreen(in, out));
    }

    /** Returns when the learner quits. */
    public void run() throws InterruptedException {
        try (screen) {
            screen.start(new Input(), tasks::add);
            open(workspace.current());
            long nextPollNanos = System.nanoTime();
            while (!hasQuit) {
                Runnable task = tasks.poll(nextPollNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (task != null) {
                    perform(task);
                }
                if (System.nanoTime() - nextPollNanos >= 0) {
                    perform(this::judgeIfSaved);
                    perform(this::reportOtherSaves);
                    nextPollNanos = System.nanoTime() + SaveWatcher.POLL_INTERVAL.toNanos();
                }
            }
        }
    }

    /** A problem such as a full disk is shown, and the session goes on so that the learner can fix it. */
    private void perform(Runnable task) {
        try {
            task.run();
        } catch (UserError e) {
            screen.showResult();
            screen.appendResult(List.of(Line.BLANK, Line.failure(e.getMessage())));
        }
    }

    private void open(Exercise opened) {
        solutions.watch(opened);
        exercise = opened;
        showHeader();
        var introduction = new ArrayList<Line>();
        if (workspace.status(exercise) != Status.PASSED) {
            introduction.addAll(Pages.task(exercise, solutions.instruction(exercise)));
            introduction.add(Line.BLANK);
        }
        judgeFile(new Attempt(exercise, false), introduction);
        if (!workspace.isForProgram()) {
            new CarryForward(workspace).source(exercise).ifPresent(this::offerToCarryForward);
        }
    }

    private void offerToCarryForward(Exercise previous) {
        String question = CarryForward.hasBaseClass(exercise)
                ? "Build on your code from " + previous.id() + " instead of the course's solution?"
                : "Begin with your code from " + previous.id() + " instead of the starter?";
        screen.ask(question, isWanted -> {
            if (isWanted) {
                String change = new CarryForward(workspace).apply(exercise);
                open(exercise);
                screen.appendResult(List.of(Line.aside(change), Line.BLANK));
            }
        });
    }

    private void switchTo(Exercise chosen) {
        open(chosen);
        workspace.select(chosen);
    }

    private void showHeader() {
        List<Exercise> exercises = workspace.catalog().exercises();
        long passed = exercises.stream()
                .filter(each -> workspace.status(each) == Status.PASSED)
                .count();
        String title = "Exercise " + exercise.id() + ": " + exercise.title();
        screen.showHeader(new Screen.Header(
                title, solutions.file(exercise).toString(), (int) passed, exercises.size(), !workspace.isForProgram()));
    }

    private void judgeIfSaved() {
        if (solutions.poll()) {
            judgeFile(
                    new Attempt(exercise, true),
                    solutions.describeSave().stream().map(Line::aside).toList());
        }
    }

    private void reportOtherSaves() {
        List<Line> notice = solutions.pollOthers().stream()
                .flatMap(saved -> Pages.savedElsewhere(solutions.file(saved), saved, exercise).stream())
                .toList();
        if (notice.isEmpty()) {
            return;
        }
        if (attempt.judgement().isEmpty()) {
            screen.appendResult(notice); // After an editor's "save all", a page would hide the coming verdict.
        } else {
            livePage = LivePage.NONE;
            screen.showPage(notice, 0);
        }
    }

    private void judgeFile(Attempt next, List<Line> introduction) {
        livePage = LivePage.NONE;
        showChecklist(Checklist.START);
        screen.beginResult(introduction);
        attempt = next;
        isFirstTry = isOwnCode() && !hasPassed(exercise);
        attempt.setFingerprint(solutions.submit(exercise, untilNextSave(this::onEvent)));
    }

    /** A program that comes unchanged from an earlier stage is like an untouched starter. */
    private boolean isOwnCode() {
        if (workspace.isForProgram()) {
            return attempt.followsSave()
                    || workspace.catalog().exercises().stream().noneMatch(this::hasPassed);
        }
        return !exercise.isFindTheBug() && workspace.isEdited(exercise);
    }

    private boolean hasPassed(Exercise candidate) {
        return workspace.progress().of(candidate.id()).pass().isPresent();
    }

    /** Returns a listener that queues events for {@code handler}, and drops those that a newer save has outdated. */
    private Consumer<JudgeEvent> untilNextSave(Consumer<JudgeEvent> handler) {
        Attempt subject = attempt;
        return event -> tasks.add(() -> {
            if (subject == attempt) {
                handler.accept(event);
            }
        });
    }

    private void onEvent(JudgeEvent event) {
        switch (event) {
            case JudgeEvent.Progressed progress -> showChecklist(checklist.after(progress));
            case JudgeEvent.WouldGetNoMark(List<String> lines) -> screen.appendResult(VerdictPage.noMark(lines));
            case JudgeEvent.RunsAsProcesses(String note) -> {
                attempt.markOwnThreads();
                screen.appendResult(List.of(Line.plain(note), Line.BLANK));
            }
            case JudgeEvent.Rechecked(String result) -> screen.appendResult(List.of(Line.plain(result), Line.BLANK));
            case JudgeEvent.Judged(Judgement judgement) -> onJudgement(judgement);
            case JudgeEvent.Explained explained -> onExplanation(explained);
            case JudgeEvent.ReportWritten _, JudgeEvent.TestSaved _, JudgeEvent.NotWritten _, JudgeEvent.Finished _ -> {
                // The verdict and the explanation have said everything.
            }
        }
    }

    private void onJudgement(Judgement judgement) {
        screen.appendResult(VerdictPage.of(exercise, judgement, attempt.changes(judgement, baselines), hintsShown()));
        showChecklist(checklist.with(
                switch (judgement) {
                    case Judgement.Passed _ -> Checklist.State.PASSED;
                    case Judgement.Failed _ -> Checklist.State.EXPLAINING;
                    default -> Checklist.State.FAILED;
                }));
        attempt.conclude(judgement, workspace);
        keepForNotebook(List.of());
        if (judgement instanceof Judgement.Passed) {
            workspace.select(exercise); // Otherwise other verbs would move on before the learner does.
            if (!workspace.isForProgram()) {
                screen.appendResult(List.of(VersionDialog.offer()));
            }
            if (isSimulated()) {
                screen.appendResult(List.of(Pages.offerOfCluster()));
            }
            screen.appendResult(List.of(whatComesNext()));
        }
        showHeader();
        if (livePage == LivePage.LOG) {
            showLog();
        }
    }

    /** Stores the first failure of the learner's own code, and how to run a program that has passed. */
    private void keepForNotebook(List<String> trace) {
        perform(() -> {
            Judgement judgement = attempt.judgement().orElseThrow();
            if (judgement instanceof Judgement.Failed failed && isFirstTry) {
                FirstFailure.offer(workspace, exercise, failed, trace);
            } else if (judgement instanceof Judgement.Passed) {
                solutions.program(exercise).ifPresent(WatchedProgram.file(workspace, exercise)::write);
            }
        });
    }

    private boolean isSimulated() {
        return !workspace.isForProgram() && !attempt.hasOwnThreads();
    }

    private int hintsShown() {
        return workspace.progress().of(exercise.id()).hintsShown();
    }

    private Line whatComesNext() {
        if (attempt.missesGoal()) {
            return Line.plain("Keep going to reach the goal. Your pass counts if you stop here.");
        }
        return Line.success(workspace
                .nextAfter(exercise)
                .map(next -> "Press " + Action.NEXT.key() + " for exercise " + next.id() + " (" + next.title() + ").")
                .orElse("You have passed every exercise. Well done!"));
    }

    private void onExplanation(JudgeEvent.Explained explained) {
        attempt.explain(explained);
        keepForNotebook(explained.lines());
        screen.appendResult(List.of(Line.BLANK));
        screen.appendResult(exercise.isFindTheBug() ? Pages.spoilerWarning() : attempt.explanation());
        if (isSimulated()) {
            screen.appendResult(List.of(Pages.offerOfCluster(), Pages.offerOfTest(), Pages.offerOfReport()));
        }
        showChecklist(checklist.with(Checklist.State.FAILED));
        if (livePage == LivePage.AWAITED_EXPLANATION) {
            showExplanation();
        } else if (livePage == LivePage.LOG && explained.log().isPresent()) {
            showLog();
        }
    }

    private void showChecklist(Checklist updated) {
        checklist = updated;
        screen.showChecklist(checklist);
    }

    private void showExplanation() {
        if (!attempt.explanation().isEmpty()) {
            screen.showPage(attempt.explanation(), 0);
        } else if (attempt.failure().isPresent()) {
            livePage = LivePage.AWAITED_EXPLANATION;
            showNotice("The judge is shrinking the failed run. Its explanation will appear here.");
        } else {
            showNotice("There is no failed run to explain.");
        }
    }

    private void writeReport() {
        showNotice("The judge is writing the report of this run. Its address will appear here.");
        solutions.writeReport(exercise, untilNextSave(this::onReportEvent));
    }

    private void onReportEvent(JudgeEvent event) {
        if (event instanceof JudgeEvent.ReportWritten(String file)) {
            screen.showPage(Pages.report(Path.of(file)), 0);
        } else if (event instanceof JudgeEvent.NotWritten(String reason)) {
            showNotice("There is no report. " + reason);
        }
    }

    private void saveTest() {
        if (attempt.failure().isEmpty()) {
            showNotice("There is no failed run to save as a test.");
            return;
        }
        showNotice("The judge is writing the failure as a test. Its file will appear here.");
        Path file = workspace.newTestFile(exercise);
        solutions.saveTest(file, untilNextSave(event -> onTestEvent(file, event)));
    }

    private void onTestEvent(Path file, JudgeEvent event) {
        if (event instanceof JudgeEvent.TestSaved) {
            screen.showPage(Pages.savedTest(file, workspace.launcher()), 0);
        } else if (event instanceof JudgeEvent.NotWritten(String reason)) {
            showNotice("No test was saved. " + reason);
        }
    }

    private void play() {
        showNotice("The cluster is starting. Its address will appear here.");
        solutions.play(exercise, message -> tasks.add(() -> screen.showPage(Pages.cluster(message), 0)));
    }

    private void showLog() {
        screen.showPage(attempt.logPage(), 0);
        livePage = LivePage.LOG;
    }

    /** Coming back to the hints reveals no new one, unless the verdict offered it. Asking while they are in view does. */
    private void showHints(boolean wereInView) {
        int known = hintsShown();
        boolean wantsNext = wereInView || attempt.offersHint();
        int shown = known == 0 || wantsNext ? workspace.revealHint(exercise) : known;
        attempt.markHintTaken();
        var lines = new ArrayList<Line>();
        attempt.failure()
                .map(Judgement.Failed::anomaly)
                .filter(anomaly -> !exercise.isSpoiledBy(anomaly, shown))
                .ifPresent(anomaly -> AnomalyHint.of(workspace.catalog(), anomaly)
                        .ifPresent(hint -> lines.addAll(Pages.anomalyHint(anomaly, hint))));
        int newest = 0;
        for (int number = 1; number <= Math.min(shown, exercise.hints().size()); number++) {
            newest = lines.size();
            lines.addAll(Pages.hint(exercise, number));
        }
        lines.add(Pages.afterHints(exercise, shown));
        screen.showPage(lines, wantsNext ? newest : 0);
        livePage = LivePage.HINTS;
    }

    private void offerSolution() {
        if (!exercise.hasSolution()) {
            showNotice("This exercise came without a solution.");
            return;
        }
        if (workspace.status(exercise) == Status.PASSED
                && workspace.missedGoals(exercise).isEmpty()) {
            screen.showPage(Pages.solution(exercise), 0);
            return;
        }
        screen.ask("Show the solution? You will learn more if you try the hints first.", isWanted -> {
            if (isWanted) {
                screen.showPage(Pages.solution(exercise), 0);
                workspace.recordSolutionSeen(exercise);
            }
        });
    }

    private void goToNext() {
        Optional<Exercise> next = workspace.nextAfter(exercise);
        if (next.isEmpty()) {
            showNotice("You have passed every other exercise.");
        } else if (workspace.status(exercise) == Status.PASSED) {
            switchTo(next.get());
        } else {
            screen.ask("Exercise " + exercise.id() + " has not passed yet. Skip it for now?", isWanted -> {
                if (isWanted) {
                    switchTo(next.get());
                }
            });
        }
    }

    private void showList() {
        List<Screen.Choice> choices = workspace.catalog().exercises().stream()
                .map(each -> Pages.choice(
                        each,
                        workspace.status(each),
                        !workspace.missedGoals(each).isEmpty()))
                .toList();
        screen.showList(choices, Math.max(0, workspace.catalog().ids().indexOf(exercise.id())));
    }

    private void showNotice(String text) {
        screen.showPage(List.of(Line.plain(text)), 0);
    }

    private final class Input implements Screen.Listener {
        @Override
        public void onAction(Action action) {
            boolean wereHintsInView = livePage == LivePage.HINTS;
            livePage = LivePage.NONE;
            switch (action) {
                case RESULT -> screen.showResult();
                case TASK -> screen.showPage(Pages.taskWithRules(exercise, solutions.instruction(exercise)), 0);
                case HINT -> showHints(wereHintsInView);
                case EXPLAIN -> showExplanation();
                case LOG -> showLog();
                case REPORT -> writeReport();
                case WRITE_TEST -> saveTest();
                case CLUSTER -> play();
                case KEEP -> new VersionDialog(workspace, exercise, screen).open();
                case NEXT -> goToNext();
                case LIST -> showList();
                case SOLUTION -> offerSolution();
                case QUIT -> hasQuit = true;
            }
        }

        @Override
        public void onOpen(String id) {
            workspace
                    .catalog()
                    .find(id)
                    .ifPresentOrElse(
                            WatchSession.this::switchTo,
                            () -> showNotice("There is no exercise \"" + id + "\". Type list to see them all."));
        }
    }
}
