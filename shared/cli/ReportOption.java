package cli;

import bench.check.DecisiveRun;
import bench.check.NodeCheck;
import bench.check.Reports;
import bench.explain.Explanation;
import bench.explain.Investigation.Found;
import bench.report.Excerpt;
import bench.report.Table;
import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Writes the HTML report that {@code check --report} asks for. */
final class ReportOption {
    private static final String NAME = "--report";

    @Option(
            names = NAME,
            paramLabel = "OUT",
            description = "Write one run to this file as an interactive HTML page: the failing run that is explained,"
                    + " or else the first.")
    private Path path;

    private Output output;
    private Optional<Choice> choice = Optional.empty();

    /** @param explanation null if there is none */
    private record Choice(NodeCheck job, DecisiveRun run, Explanation explanation, String replay) {}

    boolean isAsked() {
        return path != null;
    }

    /**
     * Checks, before anything runs, that the report can be written.
     *
     * @param nodes the files that are judged, one for each stage or file on the command line
     * @param others the command's other output files
     */
    void prepare(List<Path> nodes, Output... others) {
        if (isAsked() && nodes.size() != 1) {
            throw new UserError(NAME + " shows a single run. Name one stage or file.");
        }
        output = new Output(NAME, path, nodes);
        for (Output other : others) {
            output.requireOtherThan(other);
        }
    }

    /**
     * Chooses the run to show. If the job goes on to explain a simulated run, that one is shown instead.
     *
     * @param explanation null if there is none
     * @param replay the command that repeats the run, without the seed
     */
    void choose(NodeCheck job, DecisiveRun run, Explanation explanation, String replay) {
        if (isAsked()) {
            choice = Optional.of(
                    new Choice(job, run, explanation, replay + run.outcome().seed()));
        }
    }

    /** @param interrupted whether the user is waiting for the command to end, which leaves no time for another run */
    void write(Table table, boolean interrupted) throws SourceProblem {
        if (!isAsked()) {
            return;
        }
        if (choice.isEmpty() || (interrupted && needsAnotherRun(choice.get().job()))) {
            table.print(List.of("    no report, because the check was interrupted"));
            return;
        }
        ReportedRun run;
        try (var _ = table.progress("writing the report", Table.UNKNOWN)) {
            run = gather(choice.get());
        }
        output.write(out -> HtmlReport.write(run, out));
        table.print(List.of(Excerpt.escaped("    report: " + path)));
    }

    private static boolean needsAnotherRun(NodeCheck job) {
        return job.simulated().isPresent() && job.explained().isEmpty();
    }

    private static ReportedRun gather(Choice choice) throws SourceProblem {
        String subject = choice.job().target().name();
        Optional<NodeCheck.Simulated> node = choice.job().simulated();
        if (node.isEmpty()) {
            return Reports.ofRecorded(subject, choice.run().outcome(), choice.explanation(), choice.replay());
        }
        Optional<Found> explained = choice.job().explained();
        return explained.isPresent()
                ? Reports.ofExplained(node.get(), explained.get())
                : Reports.ofSimulated(subject, node.get(), choice.run(), choice.replay());
    }
}
