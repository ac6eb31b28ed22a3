package cli;

import bench.check.CheckResult;
import bench.check.Run;
import bench.report.CheckSummary;
import bench.report.Excerpt;
import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.report.html.Reports;
import bench.run.Trial;
import bench.source.SourceProblem;
import bench.store.ResultsFolder;
import bench.store.Store;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Keeps the results of process runs in the folder that {@code --store} names. If the user named none, a folder that
 * cannot be written is only worth a note, because the verdict does not depend on it.
 */
final class StoreOption {
    private static final String NAME = "--store";
    private static final int FORMAT_VERSION = 1;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = NAME,
            paramLabel = "DIR",
            description = "With processes: where to keep the nodes' logs, the history and the report. Default: store.")
    private Path root = Path.of("store");

    private volatile Optional<ResultsFolder> current = Optional.empty();
    private Optional<UserError> failure = Optional.empty();

    /**
     * The content of {@code result.json}.
     *
     * @param seed the seed of the run whose files are at the top of the folder; null if no run finished
     * @param replay the command that runs that seed again, with the program and its arguments
     * @param runs as {@code --json} writes them
     */
    private record Summary(int version, Long seed, String replay, List<CheckSummary> runs) {}

    /** Creates the folder for a check that is about to start. */
    void open(List<Trial> trials) {
        if (root.toString().isEmpty()) {
            throw new UserError(NAME + " needs the name of a folder, but the name is empty");
        }
        try {
            current = Optional.of(new ResultsFolder(new Store(root), trials));
        } catch (IOException e) {
            String reason = Files.isRegularFile(root) ? "it is a file" : UserError.reason(e);
            String problem =
                    "cannot keep the results in " + root + ": " + reason + ". Name another folder with " + NAME;
            if (isExplicit()) {
                throw new UserError(problem);
            }
            note(problem);
        }
    }

    /** The folder of the check that is running, if it has one. */
    Optional<ResultsFolder> folder() {
        return current;
    }

    /** Completes the folder, if one is open, and says where it is. */
    void finish(CheckResult result) throws SourceProblem {
        if (current.isEmpty()) {
            return;
        }
        ResultsFolder folder = current.get();
        current = Optional.empty();
        Optional<Run> decisive = result.decisiveRun();
        Long seed = decisive.map(Run::seed).orElse(null);
        String replay = decisive.map(result::replay).orElse(null);
        var summary = new Summary(FORMAT_VERSION, seed, replay, List.of(CheckSummary.of(result)));
        folder.add("result.json", Output.json(summary)::writeTo);
        if (decisive.isPresent()) {
            folder.promote(decisive.get().trial(), seed);
            ReportedRun report = Reports.of(result);
            folder.add("report.html", out -> HtmlReport.write(report, out));
        }
        Path latest = decisive.isPresent() ? folder.markAsLatest() : folder.path();
        PrintWriter out = spec.commandLine().getOut();
        String alias = latest.equals(folder.path()) ? "" : " (" + latest + ")";
        out.println(Excerpt.escaped("    results: " + folder.path() + alias));
        out.flush();
        folder.problem().ifPresent(problem -> reportIncomplete(folder, problem));
    }

    /** @throws UserError if the user asked for a results folder, and it is incomplete */
    void requireComplete() {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private void reportIncomplete(ResultsFolder folder, IOException problem) {
        String message = folder.path() + " was not written completely: " + UserError.reason(problem);
        if (isExplicit()) {
            failure = Optional.of(new UserError(message, ExitCodes.IO_ERROR));
        } else {
            note(message);
        }
    }

    private boolean isExplicit() {
        return spec.commandLine().getParseResult().hasMatchedOption(NAME);
    }

    private void note(String text) {
        spec.commandLine().getErr().println(Excerpt.escaped("note: " + text));
    }
}
