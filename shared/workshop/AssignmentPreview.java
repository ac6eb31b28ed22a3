package workshop;

import bench.report.Excerpt;
import bench.run.Stage;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import score.Entrant;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;

/** Shows an instructor which of the course's designs pass an assignment, and whether its starters and solutions do. */
public record AssignmentPreview(Path course, Catalog catalog, Verifier verifier, Consumer<String> out) {
    /** Prints each verdict as it is reached. */
    public void print() throws SourceProblem {
        for (Exercise exercise : catalog.exercises()) {
            out.accept("Exercise " + exercise.id() + ": " + exercise.title());
            if (exercise.isAssigned()) {
                printVerdicts(exercise);
            } else {
                out.accept("It is the course's own exercise, so its solution is published.");
            }
            out.accept("");
        }
    }

    private void printVerdicts(Exercise exercise) throws SourceProblem {
        judge("the starter", exercise.starter(), exercise);
        if (exercise.hasSolution()) {
            judge("your solution", exercise.solution().orElseThrow(), exercise);
        } else {
            exercise.solution().ifPresent(file -> printRow("your solution", "there is no file " + file));
        }
        var passing = new ArrayList<String>();
        for (Entrant design : designs(exercise.stage())) {
            Judgement judgement = judge(design.name(), design.file(), exercise);
            if (judgement instanceof Judgement.Passed) {
                passing.add(design.name());
            }
        }
        out.accept("Published designs that pass: " + (passing.isEmpty() ? "none" : String.join(", ", passing)) + ".");
    }

    /** A learner can hand in a design of any stage that has the same protocol. */
    private List<Entrant> designs(Stage stage) throws SourceProblem {
        String workload = stage.workload().name();
        var designs = new ArrayList<Entrant>();
        for (Stage other : Stage.ALL) {
            if (other.workload().name().equals(workload)) {
                designs.addAll(Entrant.of(other, course));
            }
        }
        return designs;
    }

    private Judgement judge(String name, Path file, Exercise exercise) {
        Judgement judgement = verifier.judge(exercise, ExerciseSource.inPlace(file, catalog));
        printRow(name, judgement instanceof Judgement.Passed ? "passes" : "fails: " + judgement.summary());
        return judgement;
    }

    private void printRow(String name, String verdict) {
        out.accept("  %-22s %s".formatted(name, Excerpt.line(verdict)));
    }
}
