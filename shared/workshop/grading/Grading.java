package workshop.grading;

import bench.process.Children;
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
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import workshop.ExerciseSource;
import workshop.PublishedFiles;
import workshop.Status;
import workshop.Verifier;
import workshop.WorkspaceReport;
import workshop.WorkspaceReport.Row;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.grading.Downloads.HandIn;
import workshop.grading.LearnerGrader.Worker;
import workshop.judge.Isolation;
import workshop.sandbox.Sandbox;

/** Grades a class. All files are copied before any code runs, so a row depends only on its own submission. */
public final class Grading {
    /** Each worker may take 2 GB, and runs its seeds on several threads. */
    private static final int MAX_WORKERS = 4;

    private static final int PROBE_BYTES = 64 << 10;

    private final Catalog catalog;
    private final long firstSeed;
    private final Isolation isolation;
    private final Optional<Path> feedback;
    private final Consumer<String> log;
    private final PublishedFiles published;
    private final Map<Path, String> given;
    private final Function<Path, Worker> startWorker;

    /**
     * @param feedback the folder for the learners' pages, if they are wanted
     * @param log hears which file is being judged, from any thread
     */
    public Grading(
            Catalog catalog, long firstSeed, Isolation isolation, Optional<Path> feedback, Consumer<String> log) {
        this(catalog, firstSeed, isolation, feedback, log, folder -> Worker.start(folder, isolation));
    }

    Grading(
            Catalog catalog,
            long firstSeed,
            Isolation isolation,
            Optional<Path> feedback,
            Consumer<String> log,
            Function<Path, Worker> startWorker) {
        this.startWorker = startWorker;
        this.catalog = catalog;
        this.firstSeed = firstSeed;
        this.isolation = isolation;
        this.feedback = feedback;
        this.log = log;
        this.published = new PublishedFiles(Repository.root(), catalog);
        this.given = ExerciseSource.given(catalog);
    }

    /** @param soFar receives a grade for every learner, at the start and after each learner, on the caller's thread */
    public List<Grade> grade(List<Path> paths, Consumer<List<Grade>> soFar) {
        try {
            Path scratch = Files.createTempDirectory("grading").toRealPath();
            var cleanup = new Thread(() -> delete(scratch));
            Runtime.getRuntime().addShutdownHook(cleanup);
            try {
                List<Learner> learners = prepare(paths, scratch);
                Runnable save = () -> soFar.accept(grades(learners));
                save.run();
                int workers = Math.min(MAX_WORKERS, Runtime.getRuntime().availableProcessors());
                judgeWaiting(learners, workers, save);
                judgeWaiting(learners, 1, save); // Our own workers may be the load that left an exercise undecided.
                return grades(learners);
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

    /** A full disk must end the grading, or it would count against every learner from then on. */
    private static void requireRoom(Path scratch) {
        try {
            Files.delete(Files.write(Files.createTempFile(scratch, "probe", ""), new byte[PROBE_BYTES]));
        } catch (IOException e) {
            throw new UserError(
                    "cannot write in " + scratch.getParent() + ": " + UserError.reason(e)
                            + ". Make room there, and grade again.",
                    ExitCodes.IO_ERROR);
        }
    }

    private static List<Grade> grades(List<Learner> learners) {
        return learners.stream().map(learner -> learner.grade).toList();
    }

    private static void judgeWaiting(List<Learner> learners, int workers, Runnable afterEach) {
        List<Learner> waiting = learners.stream().filter(Learner::isWaiting).toList();
        ExecutorService pool = Executors.newFixedThreadPool(
                workers, Thread.ofPlatform().daemon().factory());
        try {
            var finished = new ExecutorCompletionService<Learner>(pool);
            waiting.forEach(learner -> finished.submit(learner::judge, learner));
            for (int count = 0; count < waiting.size(); count++) {
                finished.take().get();
                afterEach.run();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new CompletionException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the grading was interrupted");
        } finally {
            pool.shutdownNow();
        }
    }

    private List<Learner> prepare(List<Path> paths, Path scratch) throws IOException {
        try (var downloads = new Archives(scratch)) {
            List<HandIn> handIns = Downloads.split(paths, downloads);
            if (handIns.isEmpty()) {
                throw UserError.ofInput("these paths hold no submission. Name the download, or the learners' folders.");
            }
            Optional<List<FeedbackFolder>> folders = feedback.map(parent -> FeedbackFolder.allIn(parent, handIns));
            var learners = new ArrayList<Learner>();
            for (HandIn handIn : handIns) {
                int index = learners.size();
                String position = "[" + (index + 1) + "/" + handIns.size() + "]";
                Path place = Files.createTempDirectory(scratch, "learner");
                learners.add(new Learner(handIn, position, place, folders.map(all -> all.get(index))));
                try (var archives = new Archives(scratch)) {
                    learners.getLast().takeCopy(place, archives);
                    requireRoom(scratch);
                }
            }
            return learners;
        }
    }

    /** The grading of one submission. */
    private final class Learner {
        private final HandIn handIn;
        private final String position;
        private final Optional<FeedbackFolder> folder;
        private final Map<Path, String> files = new HashMap<>();
        private final LearnerGrader grader;
        private Optional<WorkingCopy> toJudge = Optional.empty();
        private volatile Grade grade;

        Learner(HandIn handIn, String position, Path place, Optional<FeedbackFolder> folder) {
            this.handIn = handIn;
            this.position = position;
            this.folder = folder;
            this.grader = new LearnerGrader(place, firstSeed, folder.isPresent());
            this.grade = withoutFeedback(refused("Not graded: the grading did not reach this row. Run it again."));
        }

        boolean isWaiting() {
            return toJudge.isPresent();
        }

        /** A submission with nothing to judge gets its grade at once. */
        void takeCopy(Path place, Archives archives) {
            if (handIn.problem().isPresent()) {
                grade = ungraded(handIn.problem().get());
                return;
            }
            try {
                var copy = new WorkingCopy(place, handIn.files(), archives, catalog, given);
                if (copy.isEmpty()) {
                    grade = ofProgram()
                            .map(this::withoutFeedback)
                            .orElseGet(() -> ungraded(String.join(" ", copy.notes())));
                } else {
                    toJudge = Optional.of(copy);
                }
            } catch (IOException e) {
                grade = ungraded(WorkingCopy.refusal(UserError.reason(e)));
            } catch (InvalidPathException e) {
                grade = ungraded(WorkingCopy.refusal("this system cannot store the name " + e.getInput()));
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

        private WorkspaceReport refused(String problem) {
            return new WorkspaceReport(
                    handIn.folder(),
                    handIn.name(),
                    Optional.of(problem),
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
        }

        private Grade ungraded(String problem) {
            WorkspaceReport report = refused(problem);
            return withFeedback(report, Map.of(), new FeedbackPage(report, List.of(problem)));
        }

        private Grade withoutFeedback(WorkspaceReport report) {
            var page = new FeedbackPage(report, report.warning().stream().toList());
            return new Grade(report, handIn.platformNames(), Map.of(), page, Map.of());
        }

        private Grade withFeedback(WorkspaceReport report, Map<String, String> code, FeedbackPage page) {
            folder.ifPresent(own -> files.put(own.path().resolve(FeedbackPage.FILE), page.html()));
            return new Grade(report, handIn.platformNames(), code, page, Map.copyOf(files));
        }

        void judge() {
            WorkingCopy copy = toJudge.orElseThrow();
            Worker worker = startWorker.apply(copy.folder());
            try {
                Verifier announcing = (exercise, source) -> {
                    if (grader.needsJudging(exercise.id())) {
                        String repeat = grader.isUndecided(exercise.id()) ? " again, alone" : "";
                        log.accept(position + " judging " + pathOf(copy.answer(exercise)) + repeat);
                    }
                    return grader.judge(exercise, source, worker);
                };
                WorkspaceReport ofCopy = WorkspaceReport.of(
                        copy.folder(), catalog, Optional.of(new WorkspaceReport.Grader(announcing, published)));
                Children.requireToLive(); // Ctrl-C kills the judge's process, which is not the learner's fault.
                requireRoom(copy.folder().getParent());
                grade = ofCopy.error().map(grader::portable).map(this::ungraded).orElseGet(() -> graded(ofCopy, copy));
                if (catalog.ids().stream().noneMatch(grader::isUndecided)) {
                    toJudge = Optional.empty();
                }
            } finally {
                worker.stop().run();
            }
        }

        private Grade graded(WorkspaceReport ofCopy, WorkingCopy copy) {
            List<Row> rows =
                    ofCopy.exercises().stream().map(row -> row(row, copy)).toList();
            boolean hasFullPoints = rows.stream().allMatch(row -> row.status() == Status.PASSED);
            var notes = new ArrayList<>(hasFullPoints ? copy.notesAtFullPoints() : copy.notes());
            notes.addAll(grader.unreadableFiles());
            if (rows.stream().noneMatch(row -> row.status() == Status.PASSED || row.status() == Status.FAILED)) {
                notes.add("No exercise's file differs from its starter.");
            }
            var decided = new ArrayList<Row>();
            var advice = new LinkedHashSet<String>();
            for (Row row : rows) {
                Optional<NoMark> noMark = grader.noMark(row.id());
                if (noMark.isPresent()) {
                    notes.add(noMark.get().note(row.id(), row.reason().orElse("")));
                    advice.add(noMark.get().advice());
                } else {
                    decided.add(row);
                }
            }
            var warnings = new ArrayList<>(notes);
            ofCopy.warning().ifPresent(warnings::add);
            Optional<String> warning = Optional.of(String.join(" ", warnings)).filter(text -> !text.isEmpty());
            Optional<String> error =
                    warning.filter(_ -> !advice.isEmpty()).map(text -> text + " " + String.join(" ", advice));
            var report = new WorkspaceReport(
                    handIn.folder(),
                    handIn.name(),
                    error,
                    warning.filter(_ -> error.isEmpty()),
                    ofCopy.current(),
                    decided);
            var page = new FeedbackPage(report, notes);
            for (Row row : decided) {
                Path file = WorkingCopy.fileOf(catalog.find(row.id()).orElseThrow());
                String replay =
                        ofCopy.exercises().get(rows.indexOf(row)).replay().orElse("");
                page.addExercise(row, grader.failure(row.id()), replayOf(replay, "./jbang check", file.toString()));
            }
            return withFeedback(report, ownCode(rows, copy), page);
        }

        private Map<String, String> ownCode(List<Row> rows, WorkingCopy copy) {
            var code = new HashMap<String, String>();
            for (Row row : rows) {
                String text = copy.sources(catalog.find(row.id()).orElseThrow()).stream()
                        .flatMap(source -> PublishedFiles.code(source.file()).stream())
                        .collect(Collectors.joining("\n"));
                if (row.status() != Status.NOT_STARTED && row.sameAs().isEmpty() && !text.isBlank()) {
                    code.put(row.id(), text);
                }
            }
            return code;
        }

        private Row row(Row row, WorkingCopy copy) {
            Exercise exercise = catalog.find(row.id()).orElseThrow();
            return row.graded(
                    grader.missesOnlyLimits(row.id()) ? exercise.pointsIfCorrect() : row.points(),
                    row.reason().map(grader::portable),
                    row.replay().map(command -> replayOf(command, instructorsCheck(), replayable(copy, exercise))));
        }

        /** Returns the learner's own file if the judge can use it where it is, and otherwise a copy that stays. */
        private String replayable(WorkingCopy copy, Exercise exercise) {
            Entry answer = copy.answer(exercise);
            Path file = WorkingCopy.fileOf(exercise);
            return answer.onDisk()
                    .filter(original -> original.endsWith(file) && isComplete(original))
                    .or(() -> folder.map(own -> keep(copy, exercise, own.path())))
                    .map(Path::toString)
                    .orElse(pathOf(answer));
        }

        private Path keep(WorkingCopy copy, Exercise exercise, Path place) {
            for (NodeSource source : copy.sources(exercise)) {
                files.put(place.resolve(copy.folder().relativize(source.file().normalize())), source.text());
            }
            return place.resolve(WorkingCopy.fileOf(exercise));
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

    /** A replay runs the learner's code as the grading did. */
    private String instructorsCheck() {
        return Repository.launcher() + " check" + (isolation == Isolation.SANDBOX ? " " + Sandbox.OPTION : "");
    }

    /** Gives a {@code check} command another start and file. Its options follow the name of its file. */
    private static String replayOf(String command, String start, String file) {
        int options = command.indexOf(" --", command.lastIndexOf(".java"));
        return start + " " + Shell.quoted(file) + (options < 0 ? "" : command.substring(options));
    }
}
