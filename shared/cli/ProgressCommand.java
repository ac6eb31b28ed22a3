package cli;

import bench.report.Excerpt;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import node.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import workshop.AssignmentPreview;
import workshop.ProgressTable;
import workshop.Recovery;
import workshop.Verifier;
import workshop.Workspace;
import workshop.WorkspaceReport;
import workshop.exercise.Catalog;
import workshop.grading.Grade;
import workshop.grading.GradeFiles;
import workshop.grading.GradeSheet;
import workshop.grading.Grading;
import workshop.judge.Isolation;

/** Shows how far one learner, or a whole class, has come. */
@Command(
        name = "progress",
        description = "Shows which exercises have passed, in one workspace or in a whole class's.",
        exitCodeList = {
            "0:every workspace was read, whatever its verdicts",
            "64:bad command line",
            "66:the assignment has a mistake, or a workspace cannot be read; the others are still shown",
            "69:--verify cannot start its sandbox",
            Bench.IO_ERROR_TEXT
        })
final class ProgressCommand extends Verb {
    private static final int JSON_VERSION = 1;
    private static final long MAX_FIRST_SEED = 1_000_000_000_000L;

    /** What {@code --json} prints. */
    record Document(int version, boolean verified, List<WorkspaceReport> workspaces) {}

    @Parameters(
            paramLabel = "DIR",
            description = "The learners' folders, which are not changed. With --verify, also zips, or a download"
                    + " from Moodle, Canvas or GitHub Classroom. Default: your own.")
    private List<Path> folders = List.of();

    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    @Option(
            names = "--verify",
            description = "Judge the files instead of trusting the progress file. This runs the learners' code in a"
                    + " sandbox, which needs Linux and the package bubblewrap.")
    private boolean verify;

    @Option(
            names = "--no-sandbox",
            description = "With --verify: run code that you trust with your own permissions, files and network.")
    private boolean noSandbox;

    @Option(
            names = "--assignment",
            paramLabel = "FILE",
            description = "Use the exercises, limits and points of this file, whatever the workspaces' copies say.")
    private Path assignment;

    @Option(
            names = "--first-seed",
            paramLabel = "K",
            description = "With --verify or --designs: start the seeds at this number, to get runs that the"
                    + " learners have not seen. Default: 1.")
    private Long firstSeed;

    @Option(
            names = "--csv",
            paramLabel = "OUT",
            description = "With --verify: write each learner's points, failures and replay commands to this file,"
                    + " and a page of feedback for each into a folder beside it.")
    private Path csv;

    @Option(
            names = "--designs",
            description = "With --assignment: test the assignment itself, by judging its starters, its solutions"
                    + " and the course's designs.")
    private boolean designs;

    @Override
    public Integer call() throws SourceProblem {
        requireCompatibleOptions();
        Catalog course = Catalog.read(Repository.root());
        try (var judge = new WarmVerifier(seed())) {
            if (designs) {
                new AssignmentPreview(Repository.root(), course.withAssignment(assignment), judge, this::print).print();
                return ExitCodes.PASS;
            }
            List<Path> chosen = folders.isEmpty() ? List.of(ownWorkspace(course, judge)) : folders;
            Catalog catalog = catalog(course, chosen);
            return show(verify ? grade(chosen, catalog) : recorded(chosen, catalog), catalog);
        }
    }

    private void requireCompatibleOptions() {
        if (designs && (assignment == null || !folders.isEmpty() || json || csv != null)) {
            throw new UserError("--designs needs an assignment, and takes no workspace, --json or --csv. Run: "
                    + Repository.launcher() + " progress --assignment FILE --designs");
        }
        if (!verify && !designs && (csv != null || firstSeed != null)) {
            throw new UserError("--csv and --first-seed are for grading, which judges the files. Add --verify.");
        }
        if (noSandbox && !verify) {
            throw new UserError("--no-sandbox is for grading, which judges the files. Add --verify.");
        }
        if (firstSeed != null) {
            UserError.unlessBetween("--first-seed", firstSeed, 1, MAX_FIRST_SEED);
        }
    }

    /** A workspace that was handed in is never graded by its own copy of the assignment. */
    private Catalog catalog(Catalog course, List<Path> chosen) {
        if (assignment != null) {
            return course.withAssignment(assignment);
        }
        boolean trustsCopy = folders.isEmpty() || (folders.size() == 1 && !verify);
        return trustsCopy ? Workspace.catalogOf(chosen.getFirst(), course) : course;
    }

    private int show(List<WorkspaceReport> reports, Catalog catalog) {
        if (json) {
            var document = new Document(JSON_VERSION, verify, reports);
            out().println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(document));
        } else if (reports.size() > 1) {
            new ProgressTable(out()).printClass(reports, catalog.ids());
        } else if (reports.getFirst().error().isPresent()) {
            throw UserError.ofInput(Excerpt.line(reports.getFirst().error().get()));
        } else {
            new ProgressTable(out()).printLearner(reports.getFirst());
        }
        boolean hasError = reports.stream().anyMatch(report -> report.error().isPresent());
        return hasError ? ExitCodes.NO_INPUT : ExitCodes.PASS;
    }

    private List<WorkspaceReport> grade(List<Path> chosen, Catalog catalog) {
        Isolation isolation = noSandbox ? Isolation.NONE : Isolation.SANDBOX;
        isolation.requireStartable(); // before any file is written
        var sheet = new Output("--csv", csv);
        Consumer<String> log = line -> err().println(Excerpt.escaped(line));
        List<Grade> grades;
        if (csv == null || isStream(csv)) {
            grades = new Grading(catalog, seed(), isolation, Optional.empty(), log).grade(chosen, _ -> {});
            sheet.write(Output.text(GradeSheet.of(grades, catalog.ids())));
        } else {
            try (var files = new GradeFiles(csv, catalog, log)) {
                var grading = new Grading(catalog, seed(), isolation, Optional.of(files.feedbackFolder()), log);
                grades = grading.grade(chosen, files::saveSoFar);
                files.finish(grades, text -> sheet.write(Output.text(text)));
            }
        }
        return grades.stream().map(Grade::report).toList();
    }

    /** Nothing can be written beside a stream such as {@code /dev/stdout}. */
    private static boolean isStream(Path file) {
        return file.toAbsolutePath().toString().matches("/(dev/(std|fd/|null)|proc/).*");
    }

    private long seed() {
        return firstSeed == null ? 1 : firstSeed;
    }

    private static List<WorkspaceReport> recorded(List<Path> chosen, Catalog catalog) {
        return chosen.stream()
                .map(folder -> WorkspaceReport.of(folder, catalog, Optional.empty()))
                .toList();
    }

    /** Only the learner's own progress file is rebuilt, because that writes to the folder and runs its code. */
    private Path ownWorkspace(Catalog catalog, Verifier verifier) {
        Optional<Workspace> ofProgram = Workspace.findForProgram(catalog);
        if (ofProgram.isPresent()) {
            Workspace.find(catalog).ifPresent(this::mentionJavaWorkspace);
            return ofProgram.get().folder();
        }
        var workspace = Workspace.locate(null);
        if (!verify) {
            Recovery.run(workspace, verifier, err());
        }
        return workspace.folder();
    }

    private void mentionJavaWorkspace(Workspace workspace) {
        var command = Repository.launcher() + " progress " + Shell.quoted(workspace.name());
        err().println(Excerpt.escaped("This is the progress of watch --bin. For your Java workspace, run: " + command));
    }
}
