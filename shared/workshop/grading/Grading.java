package workshop.grading;

import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Folders;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import workshop.ExerciseSource;
import workshop.PublishedFiles;
import workshop.Status;
import workshop.Verifier;
import workshop.WorkspaceReport;
import workshop.WorkspaceReport.Row;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.grading.Downloads.HandIn;

/** Grades a class. All files are copied before any code runs, so a row depends only on its own submission. */
public final class Grading {
    /** Each worker may take 2 GB, and runs its seeds on several threads. */
    private static final int MAX_WORKERS = 4;

    private final Catalog catalog;
    private final long firstSeed;
    private final Optional<Path> feedback;
    private final Consumer<String> log;
    private final PublishedFiles published;
    private final Map<Path, String> given;

    /**
     * @param feedback the folder for the learners' pages, if they are wanted
     * @param log hears which file is being judged, from any thread
     */
    public Grading(Catalog catalog, long firstSeed, Optional<Path> feedback, Consumer<String> log) {
        this.catalog = catalog;
        this.firstSeed = firstSeed;
        this.feedback = feedback;
        this.log = log;
        this.published = new PublishedFiles(Repository.root(), catalog);
        this.given = ExerciseSource.given(catalog);
    }

    /** @param finished receives each learner's report, in order and on the caller's thread */
    public void grade(List<Path> paths, Consumer<WorkspaceReport> finished) {
        try {
            Path scratch = Files.createTempDirectory("grading").toRealPath();
            var cleanup = new Thread(() -> delete(scratch));
            Runtime.getRuntime().addShutdownHook(cleanup);
            try {
                run(prepare(paths, scratch), finished);
            } finally {
                delete(scratch);
            }
        } catch (IOException e) {
            throw new UserError("cannot copy the submissions: " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }

    private static void delete(Path scratch) {
        try {
            Folders.delete(scratch);
        } catch (IOException | UncheckedIOException _) {
            // A node has left something that cannot be deleted. The grades stand.
        }
    }

    private static void run(List<Supplier<WorkspaceReport>> jobs, Consumer<WorkspaceReport> finished) {
        ExecutorService pool = Executors.newFixedThreadPool(
                Math.min(MAX_WORKERS, Runtime.getRuntime().availableProcessors()),
                Thread.ofPlatform().daemon().factory());
        try {
            List<CompletableFuture<WorkspaceReport>> reports = jobs.stream()
                    .map(job -> CompletableFuture.supplyAsync(job, pool))
                    .toList();
            reports.forEach(report -> finished.accept(report.join()));
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            pool.shutdownNow();
        }
    }

    private List<Supplier<WorkspaceReport>> prepare(List<Path> paths, Path scratch) throws IOException {
        try (var downloads = new Archives(scratch)) {
            List<HandIn> handIns = Downloads.split(paths, downloads);
            if (handIns.isEmpty()) {
                throw UserError.ofInput("these paths hold no submission. Name the download, or the learners' folders.");
            }
            Optional<List<FeedbackFolder>> folders = feedback.map(parent -> FeedbackFolder.allIn(parent, handIns));
            var jobs = new ArrayList<Supplier<WorkspaceReport>>();
            for (HandIn handIn : handIns) {
                int index = jobs.size();
                String position = "[" + (index + 1) + "/" + handIns.size() + "]";
                jobs.add(new Learner(handIn, position, folders.map(all -> all.get(index))).prepare(scratch));
            }
            return jobs;
        }
    }

    /** The grading of one submission. */
    private final class Learner {
        private final HandIn handIn;
        private final String position;
        private final Optional<FeedbackFolder> folder;

        Learner(HandIn handIn, String position, Optional<FeedbackFolder> folder) {
            this.handIn = handIn;
            this.position = position;
            this.folder = folder;
        }

        /** Takes the copy now, and returns the rest of the work. */
        Supplier<WorkspaceReport> prepare(Path scratch) {
            if (handIn.problem().isPresent()) {
                return () -> ungraded(handIn.problem().get());
            }
            try (var archives = new Archives(scratch)) {
                var copy = new WorkingCopy(
                        Files.createTempDirectory(scratch, "learner"), archives.expand(handIn.files()), catalog);
                if (copy.isEmpty()) {
                    WorkspaceReport report = ofProgram().orElseGet(() -> ungraded(String.join(" ", copy.notes())));
                    return () -> report;
                }
                copy.addGiven(given);
                return () -> grade(copy);
            } catch (IOException e) {
                return () -> ungraded(WorkingCopy.refusal(UserError.reason(e)));
            } catch (InvalidPathException e) {
                return () -> ungraded(WorkingCopy.refusal("this system cannot store the name " + e.getInput()));
            }
        }

        /** A project of {@code watch --bin} has recorded verdicts, but nothing to judge. */
        private Optional<WorkspaceReport> ofProgram() {
            boolean isOnDisk =
                    handIn.files().stream().allMatch(file -> file.onDisk().isPresent());
            if (!isOnDisk) {
                return Optional.empty();
            }
            Path project = Path.of(handIn.folder());
            if (!project.endsWith(".gossip-glomers") && !Files.isDirectory(project.resolve(".gossip-glomers"))) {
                return Optional.empty();
            }
            return Optional.of(WorkspaceReport.unverified(project, catalog));
        }

        private WorkspaceReport ungraded(String problem) {
            var report = new WorkspaceReport(
                    handIn.folder(),
                    handIn.name(),
                    Optional.of(problem),
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
            folder.ifPresent(own -> own.write(new FeedbackPage(report, List.of(problem))));
            return report;
        }

        private WorkspaceReport grade(WorkingCopy copy) {
            try (var grader = new LearnerGrader(copy.folder(), firstSeed, folder.isPresent())) {
                Verifier announcing = (exercise, source) -> {
                    log.accept(position + " judging " + pathOf(copy.answer(exercise)));
                    return grader.judge(exercise, source);
                };
                WorkspaceReport ofCopy = WorkspaceReport.of(
                        copy.folder(), catalog, Optional.of(new WorkspaceReport.Grader(announcing, published)));
                if (ofCopy.error().isPresent()) {
                    return ungraded(grader.portable(ofCopy.error().get()));
                }
                return report(ofCopy, copy, grader);
            }
        }

        private WorkspaceReport report(WorkspaceReport ofCopy, WorkingCopy copy, LearnerGrader grader) {
            var notes = new ArrayList<>(copy.notes());
            List<Row> rows = ofCopy.exercises().stream()
                    .map(row -> row(row, copy, grader))
                    .toList();
            if (rows.stream().noneMatch(row -> row.status() == Status.PASSED || row.status() == Status.FAILED)) {
                notes.add("No exercise's file differs from its starter.");
            }
            var warnings = new ArrayList<>(notes);
            ofCopy.warning().ifPresent(warnings::add);
            Optional<String> warning = Optional.of(String.join(" ", warnings)).filter(text -> !text.isEmpty());
            var report = new WorkspaceReport(
                    handIn.folder(), handIn.name(), Optional.empty(), warning, ofCopy.current(), rows);
            var page = new FeedbackPage(report, notes);
            for (Row row : rows) {
                Path file = WorkingCopy.fileOf(catalog.find(row.id()).orElseThrow());
                String replay =
                        ofCopy.exercises().get(rows.indexOf(row)).replay().orElse("");
                page.addExercise(row, grader.failure(row.id()), replayOf(replay, "./jbang", file.toString()));
            }
            folder.ifPresent(own -> own.write(page));
            return report;
        }

        private Row row(Row row, WorkingCopy copy, LearnerGrader grader) {
            Exercise exercise = catalog.find(row.id()).orElseThrow();
            return row.graded(
                    grader.missesOnlyLimits(row.id()) ? exercise.pointsIfCorrect() : row.points(),
                    row.reason().map(grader::portable),
                    row.replay().map(command -> replayOf(command, Repository.launcher(), replayable(copy, exercise))));
        }

        /** Returns the learner's own file if the judge can use it where it is, and otherwise a copy that stays. */
        private String replayable(WorkingCopy copy, Exercise exercise) {
            Entry answer = copy.answer(exercise);
            Path file = WorkingCopy.fileOf(exercise);
            return answer.onDisk()
                    .filter(original -> original.endsWith(file) && isComplete(original))
                    .or(() -> folder.map(own -> own.keep(copy.folder(), file)))
                    .map(Path::toString)
                    .orElse(pathOf(answer));
        }

        private String pathOf(Entry answer) {
            return answer.onDisk().map(Path::toString).orElse(handIn.folder() + "/" + answer.path());
        }
    }

    private static boolean isComplete(Path file) {
        try {
            return NodeFiles.inSubmission(NodeSource.read(file), file.resolveSibling(".."))
                    .outside()
                    .isEmpty();
        } catch (SourceProblem e) {
            return false;
        }
    }

    /** Gives a {@code check} command another launcher and file. Its options begin with {@code --strict}. */
    private static String replayOf(String command, String launcher, String file) {
        int options = command.indexOf(" --strict");
        return options < 0 ? command : launcher + " check " + Shell.quoted(file) + command.substring(options);
    }
}
