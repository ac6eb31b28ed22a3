package workshop;

import bench.support.UserError;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import workshop.ProgressFile.Damaged;
import workshop.ProgressFile.Intact;
import workshop.ProgressFile.Missing;
import workshop.Verification.Rejected;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/**
 * One learner's progress, as {@code progress} prints it. Making a report never changes the workspace.
 *
 * @param name the learner's, as far as the folder's name shows it
 * @param error why the folder could not be read or verified; the exercises are then only those with a verdict
 * @param warning why the report may be incomplete
 */
public record WorkspaceReport(
        String folder,
        String name,
        Optional<String> error,
        Optional<String> warning,
        Optional<String> current,
        List<Row> exercises) {
    private static final String NOT_VERIFIED = "not verified, because --verify judges only Java workspaces. These"
            + " verdicts are the ones that watch --bin recorded.";

    WorkspaceReport(
            String folder,
            Optional<String> error,
            Optional<String> warning,
            Optional<String> current,
            List<Row> exercises) {
        this(folder, PlatformName.learnerIn(folder), error, warning, current, exercises);
    }

    /**
     * One exercise.
     *
     * @param recordedAsPassed whether the progress file says that the file passed as it is now
     * @param anomaly the anomaly of the most recent failure
     * @param reason why the file failed, if it was judged for this report
     * @param figures empty unless the status is {@code PASSED}
     * @param missedGoals describes each goal that a pass misses
     * @param maxPoints what a pass is worth
     * @param passedOtherTerms whether the progress file has a pass of this code under other options or limits
     * @param replay the command that repeats the failure, if the file was judged for this report
     * @param sameAs the published file with the same code, if the file was judged for this report
     * @param points what the file has earned
     */
    public record Row(
            String id,
            String title,
            Status status,
            boolean recordedAsPassed,
            int hintsShown,
            boolean solutionSeen,
            Optional<String> anomaly,
            Optional<String> reason,
            Map<String, Double> figures,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> missedGoals,
            int maxPoints,
            boolean passedOtherTerms,
            Optional<String> replay,
            Optional<String> sameAs,
            int points) {

        public Row graded(int newPoints, Optional<String> newReason, Optional<String> newReplay) {
            return new Row(
                    id,
                    title,
                    status,
                    recordedAsPassed,
                    hintsShown,
                    solutionSeen,
                    anomaly,
                    newReason,
                    figures,
                    missedGoals,
                    maxPoints,
                    passedOtherTerms,
                    newReplay,
                    sameAs,
                    newPoints);
        }

        private Row judged(Exercise exercise, Verification verification, Optional<String> original) {
            Optional<Rejected> failure =
                    verification instanceof Rejected rejected ? Optional.of(rejected) : Optional.empty();
            return new Row(
                    id,
                    title,
                    failure.isPresent() ? Status.FAILED : Status.PASSED,
                    recordedAsPassed,
                    hintsShown,
                    solutionSeen,
                    failure.flatMap(Rejected::anomaly),
                    failure.map(Rejected::reason),
                    verification instanceof Verification.Accepted(var pass) ? pass.figures() : Map.of(),
                    verification instanceof Verification.Accepted(var pass) ? pass.missedGoals(exercise) : List.of(),
                    maxPoints,
                    passedOtherTerms,
                    failure.map(Rejected::replay),
                    original,
                    failure.isPresent() ? 0 : maxPoints);
        }
    }

    /** What it takes to grade the files themselves. */
    public record Grader(Verifier verifier, PublishedFiles published) {}

    /**
     * Reports on the workspace in {@code folder}, or on why it cannot be read.
     *
     * @param catalog the exercises to report on, whichever assignment the workspace follows
     * @param grader judges each edited file; if empty, the progress file is trusted
     */
    public static WorkspaceReport of(Path folder, Catalog catalog, Optional<Grader> grader) {
        try {
            var name = folder.toString().isEmpty() ? "." : folder.toString();
            return of(name, Workspace.openInAnyLanguage(folder, catalog), grader);
        } catch (UserError e) {
            return new WorkspaceReport(
                    folder.toString(), Optional.of(e.getMessage()), Optional.empty(), Optional.empty(), List.of());
        }
    }

    /** Reports on a project of {@code watch --bin} that was to be verified. */
    public static WorkspaceReport unverified(Path folder, Catalog catalog) {
        WorkspaceReport recorded = of(folder, catalog, Optional.empty());
        Optional<String> warning = recorded.error.isPresent() ? Optional.empty() : Optional.of(NOT_VERIFIED);
        return new WorkspaceReport(recorded.folder, recorded.error, warning, recorded.current, recorded.exercises);
    }

    private static WorkspaceReport of(String name, Workspace workspace, Optional<Grader> grader) {
        var progress = workspace.progress();
        var rows = new ArrayList<Row>();
        for (var exercise : workspace.catalog().exercises()) {
            var row = recorded(workspace, exercise, progress);
            boolean needsJudging = workspace.isEdited(exercise) || row.recordedAsPassed();
            if (grader.isPresent() && needsJudging) {
                Path file = workspace.file(exercise);
                row = row.judged(
                        exercise,
                        Verification.of(exercise, file, grader.get().verifier()),
                        grader.get().published().sameAs(file, exercise.stage()));
            }
            rows.add(row);
        }
        var warning = warning(workspace, grader.isPresent());
        var current =
                progress.current().filter(workspace.catalog().ids()::contains).orElseGet(() -> firstOpen(rows));
        return new WorkspaceReport(name, Optional.empty(), warning, Optional.of(current), List.copyOf(rows));
    }

    @JsonProperty
    public long passed() {
        return exercises.stream().filter(row -> row.status() == Status.PASSED).count();
    }

    @JsonProperty
    public long points() {
        return exercises.stream().mapToLong(Row::points).sum();
    }

    public boolean canBeGraded() {
        return error.isEmpty() && !warning.equals(Optional.of(NOT_VERIFIED));
    }

    public long maxPoints() {
        return exercises.stream().mapToLong(Row::maxPoints).sum();
    }

    /** Whether the points say more than the number of passes. */
    boolean isWeighted() {
        return exercises.stream().anyMatch(row -> row.maxPoints() != 1);
    }

    private static String firstOpen(List<Row> rows) {
        return rows.stream()
                .filter(row -> row.status() != Status.PASSED)
                .findFirst()
                .orElse(rows.getLast())
                .id();
    }

    private static Row recorded(Workspace workspace, Exercise exercise, Progress progress) {
        var entry = progress.of(exercise.id());
        var status = workspace.status(exercise, progress);
        boolean hasPassed = status == Status.PASSED;
        return new Row(
                exercise.id(),
                exercise.title(),
                status,
                hasPassed,
                Math.min(entry.hintsShown(), exercise.hints().size()),
                entry.solutionSeen(),
                entry.lastAnomaly(),
                Optional.empty(),
                hasPassed ? entry.pass().orElseThrow().figures() : Map.of(),
                workspace.missedGoals(exercise, progress),
                exercise.points(),
                workspace.passedOtherTerms(exercise, progress),
                Optional.empty(),
                Optional.empty(),
                hasPassed ? exercise.points() : 0);
    }

    private static Optional<String> warning(Workspace workspace, boolean verify) {
        if (workspace.catalog().assignment().isEmpty() && Workspace.hasAssignment(workspace.folder())) {
            return Optional.of("its copy of an assignment was ignored. To use yours, add --assignment FILE.");
        }
        if (verify) {
            return Optional.empty();
        }
        var advice = ", so passes may be missing here. "
                + (workspace.isForProgram()
                        ? "Run watch --bin to judge the program again."
                        : "Add --verify to judge the files.");
        return switch (workspace.progressFile().contents()) {
            case Damaged _ ->
                Optional.of(ProgressFile.NAME
                        + (MergeConflict.in(workspace.progressFile().path()).isPresent()
                                ? " has a merge conflict"
                                : " is damaged")
                        + advice);
            case Missing _ -> Optional.of("there is no " + ProgressFile.NAME + advice);
            case Intact _ ->
                workspace.toJudgeAgain().isEmpty()
                        ? Optional.empty()
                        : Optional.of(ProgressFile.NAME + " is being rebuilt" + advice);
        };
    }
}
