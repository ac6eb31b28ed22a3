package workshop;

import bench.source.Fingerprint;
import bench.source.NodeSource;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/**
 * A learner's folder: one file per exercise, and a progress file. Nothing is cached, so several processes can use the
 * same workspace. Only the methods that record something write to the folder.
 */
public final class Workspace {
    public static final String DEFAULT_FOLDER = WorkspaceSearch.DEFAULT_FOLDER;

    /** Holds what belongs to this machine only: the lock file, and the path of the course. */
    public static final String STATE_FOLDER = ".workshop";

    private static final String PROGRAM_FOLDER = ".gossip-glomers";

    /** The workspace's copy of its assignment. The starters that it names lie beside it. */
    static final Path ASSIGNMENT = Path.of("assignment", "assignment.toml");

    private final Path folder;
    private final Catalog catalog;
    private final ProgressFile progressFile;
    private final boolean isForProgram;

    Workspace(Path folder, Catalog catalog) {
        this(folder, catalog, false);
    }

    private Workspace(Path folder, Catalog catalog, boolean isForProgram) {
        this.isForProgram = isForProgram;
        this.folder = folder;
        this.catalog = catalog;
        this.progressFile = new ProgressFile(folder, this::replacementProgress);
    }

    /**
     * Opens the workspace in {@code folder}, or the one that {@link #find} finds if {@code folder} is null.
     *
     * @throws UserError if there is no workspace, or if its progress file has a newer format
     */
    public static Workspace locate(Path folder) {
        var catalog = Catalog.read(Repository.root());
        var workspace = folder != null ? open(folder, catalog) : find(catalog).orElseThrow(Workspace::noWorkspace);
        workspace.progressFile.contents();
        return workspace;
    }

    /**
     * Opens the progress of a project in another language, which is kept in a hidden folder of the working directory.
     * It has no exercise files. One program often grows from stage to stage, so a pass stands whatever follows it.
     *
     * @throws UserError if its progress file has a newer format
     */
    public static Workspace forProgram() {
        var workspace = forProgram(Path.of(PROGRAM_FOLDER), Catalog.read(Repository.root()));
        workspace.progressFile.contents();
        return workspace;
    }

    private static Workspace forProgram(Path folder, Catalog catalog) {
        return new Workspace(folder, catalog.onlyStages(), true);
    }

    /**
     * Finds the progress that {@code watch --bin} saved in the working directory. A workspace's own launcher always
     * means that workspace, so it finds none.
     */
    public static Optional<Workspace> findForProgram(Catalog catalog) {
        var folder = Path.of(PROGRAM_FOLDER);
        boolean isFound = System.getenv(Repository.WORKSPACE_VARIABLE) == null && Files.isDirectory(folder);
        return isFound ? Optional.of(forProgram(folder, catalog)) : Optional.empty();
    }

    /**
     * Like {@link #open}, but also accepts a project in which {@code watch --bin} ran, or its hidden folder. It ignores
     * the folder's copy of an assignment, which the learner can edit.
     *
     * @throws UserError if the folder is none of these
     */
    static Workspace openInAnyLanguage(Path folder, Catalog catalog) {
        var hidden = folder.endsWith(PROGRAM_FOLDER) ? folder : folder.resolve(PROGRAM_FOLDER);
        boolean isJava = !hidden.equals(folder) && new Workspace(folder, catalog).exists();
        if (isJava || !Files.isDirectory(hidden)) {
            return existing(folder, catalog);
        }
        if (catalog.assignment().isPresent()) {
            throw Errors.input(folder + " is a project of watch --bin, but an assignment needs a Java workspace.");
        }
        return forProgram(hidden, catalog);
    }

    /** Opens the folder of a notebook, which may have Java exercises, {@link #programs}, both or neither. */
    public static Workspace ofNotebook(Path folder) {
        return new Workspace(folder, Catalog.read(Repository.root()));
    }

    /** Like {@link #locate}, but also accepts a project in which {@code watch --bin} ran. */
    public static Workspace locateNotebook(Path folder) {
        Path project = folder == null ? Path.of("") : folder;
        boolean isMeant = folder != null || System.getenv(Repository.WORKSPACE_VARIABLE) == null;
        return isMeant && Files.isDirectory(project.resolve(PROGRAM_FOLDER)) ? ofNotebook(project) : locate(folder);
    }

    /** Returns what {@code watch --bin} has recorded in this folder. */
    public Workspace programs() {
        return forProgram(folder.resolve(PROGRAM_FOLDER), catalog);
    }

    public boolean isForProgram() {
        return isForProgram;
    }

    /** @throws UserError if the folder is not a workspace */
    public static Workspace open(Path folder, Catalog catalog) {
        return existing(folder, catalogOf(folder, catalog));
    }

    static boolean hasAssignment(Path folder) {
        return Files.exists(folder.resolve(ASSIGNMENT));
    }

    /** Finds the folder of the workspace that holds {@code file}, if that workspace has an assignment. */
    public static Optional<Path> withAssignmentAround(Path file) {
        return Stream.iterate(file.toAbsolutePath().normalize().getParent(), Objects::nonNull, Path::getParent)
                .filter(Workspace::hasAssignment)
                .findFirst();
    }

    /** Returns the catalog of the folder's assignment, or the course's if it has none. */
    public static Catalog catalogOf(Path folder, Catalog course) {
        try {
            return hasAssignment(folder) ? course.withAssignment(folder.resolve(ASSIGNMENT)) : course;
        } catch (UserError e) {
            throw UserError.ofInput(
                    e.getMessage() + "\nTo restore this copy, run start --assignment with your instructor's file.");
        }
    }

    private static Workspace existing(Path folder, Catalog catalog) {
        var workspace = new Workspace(folder, catalog);
        if (workspace.exists()) {
            return workspace;
        }
        if (Files.isRegularFile(folder)) {
            throw Errors.input(folder + " is a file. Name the folder of a workspace.");
        }
        if (Files.isDirectory(folder) && !Files.isExecutable(folder)) {
            throw Errors.input("cannot open " + folder + ": permission denied.");
        }
        if (Files.isDirectory(folder)) {
            throw Errors.input(folder + " is not a workspace: it has no exercise such as "
                    + folder.relativize(workspace.file(catalog.exercises().getFirst()))
                    + ". Name a folder that `start` created.");
        }
        throw Errors.input("there is no folder " + folder + ". To create a workspace there, run: "
                + Repository.launcher() + " start " + Shell.quoted(folder.toString()));
    }

    /** Finds the workspace that a command means when it names none. */
    public static Optional<Workspace> find(Catalog catalog) {
        return findFolder(catalog).map(found -> open(found, catalog));
    }

    /** Like {@link #find}, but does not read the workspace's assignment, which may be damaged. */
    public static Optional<Path> findFolder(Catalog catalog) {
        return WorkspaceSearch.candidates(Repository.root()).stream()
                .filter(candidate -> new Workspace(candidate, catalog).exists())
                .findFirst();
    }

    private static UserError noWorkspace() {
        return Errors.input(
                "there is no workspace here. Change to yours, or create one with: " + Repository.launcher() + " start");
    }

    /** A folder that a learner hands in may hold nothing but the exercises. */
    public boolean exists() {
        return Files.isDirectory(folder.resolve(STATE_FOLDER))
                || catalog.all().stream().map(this::file).anyMatch(Files::exists);
    }

    /** The folder, which is the empty path if it is the working directory. */
    public Path folder() {
        return folder;
    }

    /** Returns how to write paths in this workspace's published files. */
    public ProjectPaths paths() {
        return ProjectPaths.of(isForProgram ? folder.resolve("..") : folder);
    }

    /** The folder, for a message. */
    public String name() {
        return folder.toString().isEmpty() ? "." : folder.toString();
    }

    /** The command that runs this workspace's launcher from the working directory. */
    public String launcher() {
        return Shell.jbangIn(folder);
    }

    public Catalog catalog() {
        return catalog;
    }

    public Path file(Exercise exercise) {
        return folder.resolve("src").resolve(ExerciseSource.className(exercise) + ".java");
    }

    /** @throws IOException if the exercise's file is missing, too large, or not text */
    public NodeSource read(Exercise exercise) throws IOException {
        return new NodeSource(file(exercise), TextFiles.read(file(exercise)));
    }

    /** Returns a file for a test of an exercise that does not exist yet, such as {@code test/Stage3cFailure1Test.java}. */
    public Path newTestFile(Exercise exercise) {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> ExerciseSource.className(exercise) + "Failure" + number + "Test.java")
                .map(folder.resolve("test")::resolve)
                .filter(file -> !Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a message for each merge conflict in the progress file, the exercises and the kept versions. */
    public List<String> mergeConflicts() {
        return Stream.of(ProgressFile.NAME, "src", "versions")
                .flatMap(name -> MergeConflict.below(folder.resolve(name)).stream())
                .toList();
    }

    public Progress progress() {
        return progressFile.read();
    }

    public Status status(Exercise exercise) {
        return status(exercise, progress());
    }

    Status status(Exercise exercise, Progress progress) {
        if (isForProgram) {
            return statusOfProgram(progress.of(exercise.id()));
        }
        if (isMissing(exercise)) {
            return Status.MISSING;
        }
        var pass = progress.of(exercise.id()).pass();
        if (pass.isPresent()) {
            return isCurrent(pass.get(), exercise) ? Status.PASSED : Status.CHANGED;
        }
        return isEdited(exercise) ? Status.STARTED : Status.NOT_STARTED;
    }

    /** Describes the goals that the exercise's pass misses. There are none unless it has passed as it is now. */
    public List<String> missedGoals(Exercise exercise) {
        return missedGoals(exercise, progress());
    }

    List<String> missedGoals(Exercise exercise, Progress progress) {
        return progress.of(exercise.id())
                .pass()
                .filter(_ -> !exercise.goals().isEmpty() && status(exercise, progress) == Status.PASSED)
                .map(pass -> pass.missedGoals(exercise))
                .orElse(List.of());
    }

    private static Status statusOfProgram(ExerciseProgress entry) {
        if (entry.pass().isPresent()) {
            return Status.PASSED;
        }
        return entry.lastAnomaly().isPresent() ? Status.STARTED : Status.NOT_STARTED;
    }

    /** Returns the selected exercise, or else the first one that has not passed, or else the last one. */
    public Exercise current() {
        return current(progress());
    }

    Exercise current(Progress progress) {
        return progress.current()
                .flatMap(catalog::find)
                .or(() -> firstOpen(catalog.exercises(), progress))
                .orElse(catalog.exercises().getLast());
    }

    /** Returns the next exercise that has not passed, continuing from the first one after the last. */
    public Optional<Exercise> nextAfter(Exercise exercise) {
        var others = new ArrayList<>(catalog.exercises());
        Collections.rotate(others, -(catalog.ids().indexOf(exercise.id()) + 1));
        others.removeIf(other -> other.id().equals(exercise.id()));
        return firstOpen(others, progress());
    }

    public void select(Exercise exercise) {
        progressFile.updateOrKeep(progress -> progress.withCurrent(exercise.id()));
    }

    /** Tries again to save the verdicts and the selection that could not be saved, for example on a full disk. */
    public void saveProgress() {
        try {
            progressFile.saveKept();
        } catch (UserError e) {
            throw new UserError(
                    "your latest progress could not be saved: " + e.getMessage()
                            + ". Once that is fixed, open those exercises in watch, which judges them again.",
                    ExitCodes.IO_ERROR);
        }
    }

    public void recordPass(Exercise exercise, Pass pass) {
        recordVerdict(exercise, entry -> entry.withPass(pass.under(exercise)));
    }

    /**
     * Records that the exercise's file failed. That cancels a pass of the same code, but not one of an earlier version.
     *
     * @param anomaly empty if the file did not get as far as a run, for example because it does not compile
     */
    public void recordFailure(Exercise exercise, Optional<String> anomaly) {
        recordVerdict(exercise, entry -> {
            boolean contradictsPass =
                    entry.pass().filter(pass -> isCurrent(pass, exercise)).isPresent();
            return (contradictsPass ? entry.withoutPass() : entry).withAnomaly(anomaly);
        });
    }

    /** Reveals one more hint, if one is left, and returns how many are revealed now. */
    public int revealHint(Exercise exercise) {
        int hintCount = exercise.hints().size();
        var updated = progressFile.update(progress -> progress.with(
                exercise.id(), entry -> entry.withHintsShown(Math.min(entry.hintsShown(), hintCount - 1) + 1)));
        return updated.of(exercise.id()).hintsShown();
    }

    /** Records that the first {@code count} hints were shown. */
    public void recordHintsShown(Exercise exercise, int count) {
        progressFile.update(progress ->
                progress.with(exercise.id(), entry -> entry.withHintsShown(Math.max(entry.hintsShown(), count))));
    }

    public void recordSolutionSeen(Exercise exercise) {
        if (status(exercise) == Status.PASSED) {
            return; // Comparing a finished exercise with the solution is part of the course.
        }
        progressFile.update(progress -> progress.with(exercise.id(), ExerciseProgress::withSolutionSeen));
    }

    /** Returns the edited exercises whose verdicts were lost because the progress file was damaged or deleted. */
    public List<Exercise> toJudgeAgain() {
        var ids = progress().toJudgeAgain();
        return catalog.all().stream()
                .filter(exercise -> ids.contains(exercise.id()) && isEdited(exercise))
                .toList();
    }

    /**
     * Replaces a damaged or missing progress file with one that lists the exercises {@link #toJudgeAgain}.
     *
     * @return a message for the learner if the file was damaged
     */
    public Optional<String> repairProgress() {
        return progressFile
                .repair()
                .map(setAside -> progressFile.path()
                        + (MergeConflict.in(setAside).isPresent() ? " had a merge conflict" : " was damaged")
                        + ", and has been renamed to " + setAside.getFileName() + ".");
    }

    ProgressFile progressFile() {
        return progressFile;
    }

    /** Whether the file exists and differs from the starter. A file that cannot be read counts as edited. */
    public boolean isEdited(Exercise exercise) {
        if (isMissing(exercise)) {
            return false;
        }
        return source(exercise)
                .filter(source -> ExerciseSource.isStarter(exercise, source.text()))
                .isEmpty();
    }

    boolean isMissing(Exercise exercise) {
        return Files.notExists(file(exercise), LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether the file passed as it is now, but under other options or limits. */
    public boolean passedOtherTerms(Exercise exercise, Progress progress) {
        return progress.of(exercise.id())
                .pass()
                .filter(pass -> !pass.terms().equals(exercise.terms()) && isOfFile(pass, exercise))
                .isPresent();
    }

    private boolean isCurrent(Pass pass, Exercise exercise) {
        return pass.terms().equals(exercise.terms()) && isOfFile(pass, exercise);
    }

    private boolean isOfFile(Pass pass, Exercise exercise) {
        return source(exercise).map(Fingerprint::of).equals(Optional.of(pass.fingerprint()));
    }

    private Optional<NodeSource> source(Exercise exercise) {
        try {
            return Optional.of(read(exercise));
        } catch (IOException e) {
            return Optional.empty(); // The judge explains what is wrong with the file.
        }
    }

    private Optional<Exercise> firstOpen(List<Exercise> exercises, Progress progress) {
        return exercises.stream()
                .filter(exercise -> status(exercise, progress) != Status.PASSED)
                .findFirst();
    }

    private void recordVerdict(Exercise exercise, UnaryOperator<ExerciseProgress> change) {
        progressFile.updateOrKeep(
                progress -> progress.with(exercise.id(), change).withJudged(exercise.id()));
    }

    private Progress replacementProgress() {
        return Progress.empty(
                catalog.all().stream().filter(this::isEdited).map(Exercise::id).toList());
    }
}
