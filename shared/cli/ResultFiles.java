package cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.check.CheckResult;
import bench.check.Run;
import bench.check.Target;
import bench.edn.EdnHistory;
import bench.report.HistoryFile;
import bench.report.Result;
import bench.report.Table;
import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.report.html.Reports;
import bench.source.SourceProblem;
import bench.support.UserError;
import cli.CheckPrinter.Checked;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The files that {@code check} writes on request. */
final class ResultFiles {
    @Option(names = "--json", paramLabel = "OUT", description = "Write the results to this file as JSON.")
    private Path jsonPath;

    @Option(
            names = "--history",
            paramLabel = "OUT",
            description = "Write one run's requests and replies to this file: in Maelstrom's format if OUT ends in"
                    + " .edn, otherwise as JSON.")
    private Path historyPath;

    @Option(
            names = "--text",
            paramLabel = "OUT",
            description = "Also write the command and the table, without the time column, to this file.")
    private Path textPath;

    @Option(
            names = "--report",
            paramLabel = "OUT",
            description = "Write the failing run, or else the first, as a web page that you can step through.")
    private Path reportPath;

    private Output json;
    private Output history;
    private Output text;
    private Output report;
    private List<String> names;
    private Stamp stamp;

    private record Document(List<Result> runs) {}

    boolean wantsHistory() {
        return historyPath != null;
    }

    boolean wantsText() {
        return textPath != null;
    }

    /** Checks, before anything runs, that the files can be written. */
    void open(List<Target> targets, Stamp command) {
        if (reportPath != null && targets.size() != 1) {
            throw new UserError("--report shows a single run. Name one stage or file.");
        }
        List<Path> nodes = targets.stream().map(Target::file).toList();
        json = new Output("--json", jsonPath, nodes);
        history = new Output("--history", historyPath, nodes);
        text = new Output("--text", textPath, nodes);
        report = new Output("--report", reportPath, nodes);
        json.requireOtherThan(history);
        List.of(json, history).forEach(text::requireOtherThan);
        List.of(json, history, text).forEach(report::requireOtherThan);
        names = targets.stream().map(Target::name).toList();
        stamp = command;
    }

    /** Writes the history of the run with the worst verdict. */
    void writeHistory(CheckResult result) {
        Optional<Run> worst =
                result.runs().max(Comparator.comparing(run -> run.outcome().verdict()));
        worst.ifPresent(run -> history.write(out -> {
            var writer = new OutputStreamWriter(out, UTF_8);
            if (historyPath.toString().endsWith(".edn")) {
                EdnHistory.write(run.outcome().history(), run.trial().workload().notation(), writer);
            } else {
                HistoryFile.write(run.outcome().history(), writer);
            }
        }));
    }

    /** Saves the results so far, in case the command is killed before its last target. */
    void update(List<Checked> checked) {
        if (checked.size() < names.size()) {
            json.writeSoFar(document(checked));
        }
    }

    void finish(List<Checked> checked, boolean isVerbose) {
        json.write(document(checked));
        text.write(out -> {
            var lines = new StringWriter().append(stamp.prompt(textPath));
            var table = new Table(new PrintWriter(lines), names, false);
            checked.forEach(each -> table.print(each.result(), isVerbose));
            out.write(lines.toString().getBytes(UTF_8));
        });
    }

    private static Output.Content document(List<Checked> checked) {
        return Output.json(new Document(checked.stream().map(Checked::summary).toList()));
    }

    /** @param isInterrupted whether the user is waiting for the command to end, which leaves no time for another run */
    void writeReport(List<Checked> checked, Table table, boolean isInterrupted) throws SourceProblem {
        if (reportPath == null) {
            return;
        }
        if (isInterrupted && !hasRecordedRun(checked.getFirst().result())) {
            table.print(List.of("    no report, because the check was interrupted"));
            return;
        }
        ReportedRun run;
        try (var _ = table.progress("writing the report", Table.UNKNOWN)) {
            run = Reports.of(checked.getFirst().result());
        }
        report.write(out -> HtmlReport.write(run, out));
        table.print(List.of("    report: " + reportPath));
    }

    private static boolean hasRecordedRun(CheckResult result) {
        boolean isSimulated = result.request().subject().simulator().isPresent();
        return isSimulated
                ? result.explanation().isPresent()
                : result.decisiveRun().isPresent();
    }
}
