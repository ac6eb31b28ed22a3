package cli;

import bench.check.Program;
import bench.store.Store;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.FileDescriptor;
import java.io.FileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import workshop.Recovery;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.judge.ProgramJudge;
import workshop.judge.Project;
import workshop.judge.WarmJudge;
import workshop.watch.JavaSolutions;
import workshop.watch.ProgramSolutions;
import workshop.watch.Solutions;
import workshop.watch.WatchSession;

/** Runs the workshop's loop. */
@Command(
        name = "watch",
        description = "Shows your current exercise, and judges it every time you save it.",
        exitCodeList = {
            "0:you quit",
            "64:bad command line: an unknown option",
            "66:there is no workspace, or its progress file has a newer format",
            Bench.IO_ERROR_TEXT
        })
final class WatchCommand extends Verb {
    @Parameters(
            arity = "0..*",
            paramLabel = "DIR",
            description = "The folder with your exercises, or an exercise to open, such as 9b. Default: the folder"
                    + " that you are in, or workshop/.")
    private List<String> words = List.of();

    @Option(
            names = "--plain",
            description = "Print plain lines and read one command per line. This is the default without a terminal.")
    private boolean plain;

    @Mixin
    private ProgramOptions programOptions;

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description = "With --bin: a shell command that builds the program. In this command and in --bin,"
                    + " {stage} is replaced by the current stage, such as 3c.")
    private String buildCommand;

    @Option(
            names = "--sources",
            paramLabel = "PATH",
            description = "With --bin: a file or folder to watch. May be repeated. Default: the working directory with"
                    + " --build, otherwise the files beside the program.")
    private List<Path> sources = List.of();

    @Override
    public Integer call() throws InterruptedException {
        ParseResult command = spec.commandLine().getParseResult();
        List<String> folders = programOptions.ownWords(command, words);
        if (programOptions.program().isPresent()) {
            Optional<Exercise> exercise = exerciseForProgram(folders);
            programOptions.addArguments(programOptions.trailingWords(command));
            watchProgram(new Program(programOptions.program().get(), programOptions.arguments()), exercise);
        } else if (buildCommand != null || !sources.isEmpty()) {
            throw new UserError("--build and --sources are for a program in any language. Name it with --bin.");
        } else if (folders.size() > 1) {
            throw new UserError("watch takes one workspace, but " + folders.size() + " are named");
        } else {
            watchWorkspace(folders.isEmpty() ? Workspace.locate(null) : open(folders.getFirst()));
        }
        return ExitCodes.PASS;
    }

    private static Optional<Exercise> exerciseForProgram(List<String> names) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        Catalog catalog = Catalog.read(Repository.root()).onlyStages();
        String name = names.getFirst();
        Optional<Exercise> exercise = catalog.find(name);
        if (names.size() > 1 || (exercise.isEmpty() && Files.exists(Path.of(name)))) {
            throw new UserError("watch --bin uses the working directory, and takes at most one exercise, not "
                    + String.join(" ", names) + ". Arguments for the program go after --.");
        }
        return Optional.of(exercise.orElseThrow(() ->
                new UserError(catalog.noSuchExercise(name).getMessage() + " Arguments for the program go after --.")));
    }

    /** Opens the workspace of that name or, if there is no such folder, the default one at the exercise of that name. */
    private Workspace open(String name) {
        if (Files.exists(Path.of(name))) {
            return Workspace.locate(Path.of(name));
        }
        Catalog course = Catalog.read(Repository.root());
        Catalog catalog = Workspace.find(course).map(Workspace::catalog).orElse(course);
        boolean looksLikeExercise =
                catalog.all().stream().anyMatch(each -> each.id().startsWith(name));
        if (!looksLikeExercise) {
            return Workspace.locate(Path.of(name));
        }
        Exercise exercise = catalog.find(name)
                .orElseThrow(
                        () -> UserError.ofInput(catalog.noSuchExercise(name).getMessage()));
        Workspace workspace = Workspace.locate(null);
        workspace.repairProgress().ifPresent(out()::println);
        workspace.select(exercise);
        return workspace;
    }

    private void watchWorkspace(Workspace workspace) throws InterruptedException {
        try (var verifier = new WarmVerifier()) {
            Recovery.run(workspace, verifier, out());
        }
        try (var judge = new WarmJudge()) {
            runSession(workspace, new JavaSolutions(workspace, judge));
        }
        out().println("Your progress is saved. To continue, run: " + workspace.launcher() + " watch");
    }

    private void watchProgram(Program program, Optional<Exercise> exercise) throws InterruptedException {
        for (Path source : sources) {
            if (!Files.exists(source)) {
                throw new UserError("--sources " + source + " does not exist");
            }
        }
        Workspace workspace = Workspace.forProgram();
        workspace.repairProgress().ifPresent(out()::println);
        exercise.ifPresent(workspace::select);
        var project = new Project(program, Optional.ofNullable(buildCommand));
        var store = new Store(workspace.folder().resolve("store"));
        try (var judge = new ProgramJudge(BinCommand::command, store)) {
            runSession(workspace, new ProgramSolutions(project, sources, judge));
        }
        out().println("Your progress is saved in " + workspace.name() + ". To continue, run the same command here.");
    }

    private void runSession(Workspace workspace, Solutions solutions) throws InterruptedException {
        Optional<WatchSession> onTerminal = plain ? Optional.empty() : WatchSession.onTerminal(workspace, solutions);
        // System.in is empty, so that a node cannot read from it.
        onTerminal
                .orElseGet(() -> WatchSession.plain(workspace, solutions, new FileReader(FileDescriptor.in), out()))
                .run();
        workspace.saveProgress();
    }
}
