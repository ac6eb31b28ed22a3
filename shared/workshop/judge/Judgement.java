package workshop.judge;

import bench.check.Plan;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import score.Figure;
import score.Samples;

/** The verdict on a submission. Its texts can quote the node, so escape them before showing them. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
public sealed interface Judgement {
    /**
     * No run failed, and the runs exercised what the stage is about.
     *
     * @param runs a sentence for each of the stage's runs that says what was run, and then any notes
     * @param simulated false if the node ran as real processes
     * @param log the log of the first official run
     */
    record Passed(List<String> runs, Samples samples, boolean simulated, List<String> log) implements Judgement {
        /** Returns the compared figures over the first seeds, which every pass has. */
        public Map<Figure, Double> figures() {
            Map<Figure, Double> figures = samples.first(Plan.MEASURED_SEEDS).figures();
            figures.keySet().retainAll(Figure.COMPARED);
            return figures;
        }
    }

    /**
     * A run failed.
     *
     * @param run a sentence that says what was run
     * @param problems never empty, the most serious first
     * @param replay the command that repeats the run
     */
    record Failed(FailedSeed seed, String run, List<Problem> problems, String replay, List<String> log)
            implements Judgement {
        public Step step() {
            return Step.of(seed.phase());
        }

        /** The name of the most serious anomaly. */
        public String anomaly() {
            return problems.getFirst().anomaly();
        }
    }

    /** No run failed, but one of the stage's runs proved nothing in any seed. */
    record Inconclusive(String reason, List<String> log) implements Judgement {}

    /** The file cannot be read, does not compile, or has no node that can be constructed. */
    record NotRunnable(String message) implements Judgement {}

    /** The judge reached no verdict. */
    record Aborted(String message, Cause cause) implements Judgement {
        public enum Cause {
            /** The judge's process failed, ended or was cancelled. */
            JUDGE_FAILED,
            /** The node used up the judge's processor time. */
            NODE_TOO_SLOW,
            /** The node was handed in, and uses something that could earn it a false pass. None of it has run. */
            FORBIDDEN_USE
        }

        public Aborted(String message) {
            this(message, Cause.JUDGE_FAILED);
        }
    }

    /**
     * One kind of anomaly in a run.
     *
     * @param example describes the first occurrence
     * @param fails false for a note, which would not fail the run on its own
     */
    record Problem(String anomaly, long count, String example, boolean fails) {
        /** Returns the anomaly's name, marked as {@code check} marks a note. */
        public String label() {
            return fails ? anomaly : "note: " + anomaly;
        }
    }

    /** The first lines that the nodes printed or logged in the run that decided the verdict. */
    default List<String> log() {
        return List.of();
    }

    /** Returns the verdict and its reason in one line. */
    default String summary() {
        String text = switch (this) {
            case Passed _ -> "passed";
            case Failed failed ->
                failed.anomaly() + ": " + failed.problems().getFirst().example();
            case Inconclusive inconclusive -> "vacuous: " + inconclusive.reason();
            case NotRunnable notRunnable -> notRunnable.message();
            case Aborted aborted -> aborted.message();
        };
        return firstStatement(text, this instanceof NotRunnable);
    }

    /** A line that ends in a colon goes on to the end of its paragraph, and a compiler's message to its last indented line. */
    private static String firstStatement(String text, boolean isFromCompiler) {
        String first = text.lines().findFirst().orElse("");
        Stream<String> rest = text.lines()
                .skip(1)
                .takeWhile(line -> first.endsWith(":") ? !line.isBlank() : isFromCompiler && line.startsWith(" "));
        return Stream.concat(Stream.of(first), rest.map(String::strip)).collect(Collectors.joining(" "));
    }
}
