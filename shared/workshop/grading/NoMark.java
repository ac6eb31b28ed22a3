package workshop.grading;

import bench.run.Outcome;
import java.util.Optional;
import java.util.regex.Pattern;
import workshop.judge.Judgement;
import workshop.judge.WarmJudge;

/** The reasons why an exercise gets no mark, instead of 0 points. */
enum NoMark {
    /** Load cannot change a simulated run, so a node that proves nothing there has itself to blame. */
    BUSY_MACHINE("could not be verified (%s).", "Grade again on an idle machine."),
    JUDGE_FAILED("could not be verified, because the judge failed (%s).", "Remove the cause, and grade again."),
    FORBIDDEN_USE(
            "was not graded, because it uses something that a graded node may not: %s.",
            "Ask the learner to remove that, or read the code and give the mark yourself.");

    /** What the JDK throws when its own files are missing or damaged. */
    private static final String JDK_ERROR = InternalError.class.getName();

    /** What the judge or the JVM says about a node's process that the machine has no room for. */
    private static final Pattern NO_START = Pattern.compile("could not be started: "
            + "|Error occurred during initialization of|insufficient memory for the Java Runtime");

    private final String note;
    private final String advice;

    NoMark(String note, String advice) {
        this.note = note;
        this.advice = advice;
    }

    /** @param isRepeat whether the exercise was judged a second time, with no other worker running */
    static Optional<NoMark> of(WarmJudge.Result result, boolean isRepeat) {
        return switch (result.judgement()) {
            case Judgement.Inconclusive _ when result.ranAsProcesses() -> Optional.of(BUSY_MACHINE);
            case Judgement.Aborted aborted ->
                switch (aborted.cause()) {
                    case JUDGE_FAILED -> Optional.of(JUDGE_FAILED);
                    case FORBIDDEN_USE -> Optional.of(FORBIDDEN_USE);
                    case NODE_TOO_SLOW -> isRepeat ? Optional.empty() : Optional.of(BUSY_MACHINE);
                };
            case Judgement.Failed failed
            when failed.problems().stream().anyMatch(NoMark::isFaultOfTheMachine) -> Optional.of(JUDGE_FAILED);
            case Judgement.NotRunnable(String message)
            when message.contains(" throws " + JDK_ERROR) -> Optional.of(JUDGE_FAILED);
            default -> Optional.empty();
        };
    }

    private static boolean isFaultOfTheMachine(Judgement.Problem problem) {
        return switch (problem.anomaly()) {
            case Outcome.NODE_FAILURE -> NO_START.matcher(problem.example()).find();
            case "exception" -> problem.example().contains(" threw " + JDK_ERROR);
            default -> false;
        };
    }

    boolean isWorthRepeating() {
        return this != FORBIDDEN_USE;
    }

    /** Returns a sentence for both the learner and the instructor. */
    String note(String exerciseId, String reason) {
        return "Exercise " + exerciseId + " " + note.formatted(reason);
    }

    /** Returns a sentence for the instructor. */
    String advice() {
        return advice;
    }
}
