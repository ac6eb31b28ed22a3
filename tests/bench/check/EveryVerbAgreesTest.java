package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import bench.gallery.Exhibit;
import bench.gallery.Variant;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import cli.Check;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import junit.WorkloadCheck;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import score.Entrant;
import score.Runs;
import score.Scoring;
import testing.Matrix;
import tools.gallery.Gallery;
import workshop.exercise.Catalog;
import workshop.judge.ExerciseCheck;
import workshop.judge.Judgement;
import workshop.judge.Submission;

/**
 * Every starter, variant and gallery node gets one verdict, whichever verb asks.
 *
 * <p>A failing check ends early, so a node that {@code watch} fails gets the whole of every verb. A pass takes all
 * runs, and {@link PlanTest} shows that the verbs plan the same ones. So for such a node the other verbs make only the
 * first seed, which has each verb's own treatment of the source.
 */
@Tag("long")
@Order(1)
class EveryVerbAgreesTest {
    private static final Path ROOT = Path.of("");

    /** @param options those of its exercise */
    record Sample(Path file, Stage stage, List<String> options) {
        @Override
        public String toString() {
            return file.getFileName() + " in " + file.getParent().getFileName();
        }
    }

    static List<Sample> samples() throws SourceProblem {
        var samples = new ArrayList<Sample>();
        Catalog.read(ROOT)
                .all()
                .forEach(exercise -> samples.add(new Sample(exercise.starter(), exercise.stage(), exercise.options())));
        Stream.concat(
                        Variant.all(ROOT).stream().map(Variant::file),
                        Gallery.exhibits(ROOT).stream().map(Exhibit::file).distinct())
                .map(file -> Target.named(file.toString()))
                .filter(target -> target.stage().isPresent())
                .forEach(target ->
                        samples.add(new Sample(target.file(), target.stage().get(), List.of())));
        return Matrix.named(samples, "1-one-field", "5a-commits-to-nowhere", "6c-alone");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("samples")
    void onItsVerdict(Sample sample) throws SourceProblem {
        NodeSource source = NodeSource.read(sample.file());
        var submission = new Submission(
                sample.stage().id(), sample.options(), sample.file().toString(), source.text());
        Judgement watched = new ExerciseCheck(_ -> {}).judge(submission);
        boolean passes = watched instanceof Judgement.Passed;

        Map<String, Boolean> objections = new LinkedHashMap<>();
        objections.put("check", checkObjects(sample, passes));
        objections.put("JUnit", junitObjects(sample, passes));
        if (!passes) {
            objections.put(
                    "grade", !(new ExerciseCheck(_ -> {}).judge(submission.graded()) instanceof Judgement.Passed));
        }

        assertFalse(objections.containsValue(passes), () -> "watch: " + watched.summary() + "; " + objections);
        if (watched instanceof Judgement.Failed && sample.options().isEmpty()) {
            assertEquals("", passShownByScore(sample, source), watched::summary);
        }
    }

    /** One seed can be vacuous although a whole check passes. */
    private static boolean checkObjects(Sample sample, boolean isOneSeed) {
        var words = new ArrayList<>(
                List.of("check", sample.stage().id(), sample.file().toString(), "--no-story"));
        words.addAll(sample.options());
        if (isOneSeed) {
            words.addAll(List.of("--seed", "1"));
        } else if (!sample.options().isEmpty()) {
            words.add(Plan.ALL_RUNS);
        }
        int exit = Check.run(words).exit();
        return exit != ExitCodes.PASS && !(isOneSeed && exit == ExitCodes.VACUOUS);
    }

    private static boolean junitObjects(Sample sample, boolean isOneSeed) {
        String stage = sample.stage().id();
        WorkloadCheck check = WorkloadCheck.of(sample.file(), Stage.workloadOf(stage))
                .stage(stage)
                .options(String.join(" ", sample.options()));
        try {
            (isOneSeed ? check.seed(1) : check).assertPasses();
            return false;
        } catch (AssertionError e) {
            return !(isOneSeed && e.getMessage().contains("every run was vacuous"));
        }
    }

    /** Returns the verdict of the node's row, if that is a pass. */
    private static String passShownByScore(Sample sample, NodeSource source) throws SourceProblem {
        Entrant entrant = Entrant.of(sample.stage(), ROOT).stream()
                .filter(known -> Entrant.isSameFile(known.file(), sample.file()))
                .findFirst()
                .orElse(Entrant.ofUser("mine", sample.stage(), sample.file()));
        String cell = new Scoring(Scoring.QUICK.seeds(), 1, true)
                .measure(
                        entrant,
                        Subject.simulated(entrant.target(), source),
                        new Runs(new PrintWriter(Writer.nullWriter())))
                .verdictCell();
        return cell.startsWith("pass") ? cell : "";
    }
}
