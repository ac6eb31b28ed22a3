package cli;

import bench.check.CheckRequest.Mode;
import bench.report.Excerpt;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import node.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import workshop.ProgressTable;
import workshop.Recovery;
import workshop.Verifier;
import workshop.Workspace;
import workshop.WorkspaceReport;
import workshop.exercise.Catalog;

/** Shows how far one learner, or a whole class, has come. */
@Command(
        name = "progress",
        description = "Shows which exercises have passed, in one workspace or in a whole class's.",
        exitCodeList = {
            "0:every workspace was read, whatever its verdicts",
            "64:bad command line",
            "66:a workspace cannot be read; the others are still shown",
            Bench.IO_ERROR_TEXT
        })
final class ProgressCommand extends Verb {
    private static final int JSON_VERSION = 1;

    /** What {@code --json} prints. */
    record Document(int version, boolean verified, List<WorkspaceReport> workspaces) {}

    @Parameters(
            paramLabel = "DIR",
            description = "Workspaces, or projects in which watch --bin ran. They are only read. Default: your own.")
    private List<Path> folders = List.of();

    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    @Option(
            names = "--verify",
            description = "Judge the files instead of trusting the progress file. This runs the learners' code with"
                    + " your permissions.")
    private boolean verify;

    @Override
    public Integer call() {
        var catalog = Catalog.read(Repository.root());
        var reports = reports(catalog);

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

    private List<WorkspaceReport> reports(Catalog catalog) {
        try (var judge = new WarmVerifier(verify ? Mode.VERIFICATION : Mode.EXERCISE)) {
            var chosen = folders.isEmpty() ? List.of(ownWorkspace(catalog, judge)) : folders;
            Optional<Verifier> verifier = verify ? Optional.of(announcing(judge)) : Optional.empty();
            return chosen.stream()
                    .map(folder -> WorkspaceReport.of(folder, catalog, verifier))
                    .toList();
        }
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

    /** Judging a class takes minutes, so say which file is being judged. */
    private Verifier announcing(Verifier verifier) {
        return (exercise, source) -> {
            err().println(Excerpt.line("judging " + source.file()));
            return verifier.judge(exercise, source);
        };
    }
}
