package workshop.grading;

import bench.explain.Obstacles;
import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import workshop.exercise.Exercise;
import workshop.judge.Isolation;
import workshop.judge.Judgement;
import workshop.judge.Submission;
import workshop.judge.WarmJudge;

/**
 * Judges one learner's exercises in a JVM that nobody else's code runs in. Its working directory is their copy, and
 * only it compiles their files. Asked again, this grader repeats only the exercises that are undecided.
 */
final class LearnerGrader {
    private final Path folder;
    private final long firstSeed;
    private final boolean explains;
    private final Map<String, WarmJudge.Result> results = new HashMap<>();
    private final Map<String, NoMark> unmarked = new HashMap<>();
    private final Set<String> missingOnlyLimits = new HashSet<>();
    private final Set<String> unreadable = new LinkedHashSet<>();

    /**
     * Where one learner's code runs.
     *
     * @param judge takes a submission, and whether to explain a failure
     */
    record Worker(BiFunction<Submission, Boolean, WarmJudge.Result> judge, Runnable stop) {
        static Worker start(Path folder, Isolation isolation) {
            var jvm = new WarmJudge(folder, isolation);
            return new Worker(jvm::judge, jvm::close);
        }
    }

    LearnerGrader(Path folder, long firstSeed, boolean explains) {
        this.folder = folder;
        this.firstSeed = firstSeed;
        this.explains = explains;
    }

    Judgement judge(Exercise exercise, NodeSource source, Worker worker) {
        String id = exercise.id();
        if (needsJudging(id)) {
            boolean isRepeat = unmarked.remove(id) != null;
            results.put(id, resultOf(exercise, source, worker));
            NoMark.of(results.get(id), isRepeat).ifPresent(reason -> unmarked.put(id, reason));
        }
        return results.get(id).judgement();
    }

    boolean needsJudging(String exerciseId) {
        return !results.containsKey(exerciseId) || isUndecided(exerciseId);
    }

    boolean isUndecided(String exerciseId) {
        return noMark(exerciseId).filter(NoMark::isWorthRepeating).isPresent();
    }

    Optional<NoMark> noMark(String exerciseId) {
        return Optional.ofNullable(unmarked.get(exerciseId));
    }

    private WarmJudge.Result resultOf(Exercise exercise, NodeSource source, Worker worker) {
        try {
            List<String> outside = NodeFiles.inSubmission(source, folder).outside();
            if (!outside.isEmpty()) {
                return unreadable("A //SOURCES line names " + String.join(", ", outside)
                        + ", which is outside this submission. Hand in every file that the node needs.");
            }
        } catch (SourceProblem e) {
            return unreadable(e.getMessage());
        }
        // With a relative path, no message depends on where the copy is.
        var relative = new NodeSource(WorkingCopy.fileOf(exercise), source.text());
        Submission submission =
                Submission.of(exercise, relative).graded().handedIn().fromSeed(firstSeed);
        WarmJudge.Result result = worker.judge().apply(submission, explains);
        boolean missesLimit = result.judgement() instanceof Judgement.Failed failed
                && failed.anomaly().equals(Obstacles.MISSED_LIMIT);
        if (!missesLimit || exercise.pointsIfCorrect() == 0) {
            return result;
        }
        // The check stopped at the missed limit, so the remaining runs have yet to show that the node is correct.
        WarmJudge.Result unlimited = worker.judge().apply(submission.withoutLimits(), explains);
        if (!(unlimited.judgement() instanceof Judgement.Passed)) {
            return unlimited;
        }
        missingOnlyLimits.add(exercise.id());
        return result;
    }

    private WarmJudge.Result unreadable(String message) {
        unreadable.add(portable(message).replaceFirst("\\.?$", "."));
        return new WarmJudge.Result(new Judgement.NotRunnable(message), List.of(), false);
    }

    /** Returns a sentence for each file that a node names, and that could not be read. */
    List<String> unreadableFiles() {
        return List.copyOf(unreadable);
    }

    boolean missesOnlyLimits(String exerciseId) {
        return missingOnlyLimits.contains(exerciseId);
    }

    /** Returns what {@code watch} would say about an exercise's failure, in the learner's own workspace. */
    List<String> failure(String exerciseId) {
        return Optional.ofNullable(results.get(exerciseId)).stream()
                .flatMap(result -> lines(result).stream())
                .map(this::portable)
                .toList();
    }

    /** Replaces the paths of this machine with those of any workspace. */
    String portable(String text) {
        Path course = Repository.root().toAbsolutePath();
        return text.replace(Shell.jbangIn(course), "./jbang")
                .replace(course.resolve("shared").toString(), "../shared")
                .replace(folder + folder.getFileSystem().getSeparator(), "");
    }

    private static List<String> lines(WarmJudge.Result result) {
        return switch (result.judgement()) {
            case Judgement.Failed failed -> {
                var lines = new ArrayList<>(List.of("Failed run: " + failed.run()));
                failed.problems().forEach(problem -> lines.add(problem.label() + ": " + problem.example()));
                lines.add("");
                if (!result.explanation().isEmpty() && !failed.anomaly().equals(Obstacles.MISSED_LIMIT)) {
                    lines.add("The trace may be of a smaller run, whose values, clients and times differ.");
                }
                lines.addAll(result.explanation());
                yield lines;
            }
            case Judgement.NotRunnable(String message) -> List.of("The node cannot be built.", message);
            case Judgement other -> List.of(other.summary());
        };
    }
}
