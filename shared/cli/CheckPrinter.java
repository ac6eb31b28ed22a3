package cli;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Explanations;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Run;
import bench.check.SearchCheck;
import bench.check.SimulatedRunner;
import bench.check.Target;
import bench.check.TracedRun;
import bench.checker.Anomaly;
import bench.explain.Explanation;
import bench.explain.Investigation.Found;
import bench.explain.Transcript;
import bench.plan.Omission;
import bench.plan.Phase;
import bench.plan.SeedChoice;
import bench.report.CheckSummary;
import bench.report.Result;
import bench.report.RunOrigin;
import bench.report.SearchResult;
import bench.report.Table;
import bench.run.Outcome;
import bench.run.Verdict;
import bench.source.SourceProblem;
import bench.support.UserError;
import broker.check.BrokerCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import sim.event.Trace;

/** Shows a check in the terminal: progress while it runs, then its verdict, its explanation and its trace. */
final class CheckPrinter {
    private static final String INTERRUPTED = "Interrupted. These results cover only the runs that finished.";

    private static final String WAITING = "waiting for the task's longest partition. That run takes about 100 s in all";

    /** The options that say how much to print. */
    static final class Verbosity {
        @Option(names = "--no-story", description = "Report a failure without its explanation, which is faster.")
        private boolean noStory;

        @Option(
                names = "--trace",
                description = "Print every event of the failing run, or of the run that --seed names.")
        private boolean trace;

        @Option(
                names = "--verbose",
                description = "Also list the seeds that ran, and which other consistency models the runs rule out.")
        private boolean verbose;

        void requireCompatible() {
            if (trace && noStory) {
                throw new UserError("--trace shows the shrunk run, which --no-story skips. Remove one of them.");
            }
        }

        boolean isVerbose() {
            return verbose;
        }
    }

    /** @param summary what {@code --json} writes of the result */
    record Checked(CheckResult result, Result summary) {}

    private final Table table;
    private final Verbosity verbosity;
    private final Monitor monitor;
    private volatile ProgressBars bars;

    /**
     * @param showsProgress false if other output would garble the bars
     * @param notes receives what the user should know while a check goes on
     */
    CheckPrinter(Table table, Verbosity verbosity, boolean showsProgress, Consumer<String> notes) {
        this.table = table;
        this.verbosity = verbosity;
        this.monitor = new Monitor(progress -> {
            if (progress.phase() == Phase.LONG_PARTITION && progress.done() == 0) {
                bars.close();
                notes.accept(WAITING);
            }
            if (showsProgress) {
                bars.accept(progress);
            }
        });
    }

    void interrupt() {
        monitor.stop();
    }

    boolean isInterrupted() {
        return monitor.isStopped();
    }

    /** Runs a check, and prints its verdict. */
    CheckResult run(CheckRequest request) {
        CheckResult result;
        try (var _ = showProgress(request)) {
            result = Checks.run(Plan.of(request), monitor);
        }
        table.print(result, verbosity.verbose);
        if (result.decisiveRun()
                .filter(run -> !run.failed() && run.trial().stress().isPresent())
                .isPresent()) {
            print("    stress runs check safety and recovery, but not limits or availability");
        }
        if (isBroker(request)) {
            table.print(BrokerCheck.furtherRemarks(
                    result.measured(), CheckSummary.of(result).remarks()));
        }
        return result;
    }

    void printMissedGoals(CheckResult result) {
        GoalNote.of(result).forEach(line -> print("    " + line));
    }

    void printIfNoMark(Target target) throws SourceProblem {
        MarkNote.of(target).forEach(line -> print("    " + line));
    }

    /** Prints what the passing checks left out, each note once. A note for only some of the rows names those rows. */
    void printOmissions(List<Checked> checked) {
        var namesByNote = new LinkedHashMap<String, List<String>>();
        for (Checked each : checked) {
            CheckRequest request = each.result().request();
            if (each.result().verdict() == Verdict.PASS) {
                Omission.note(request)
                        .ifPresent(note -> namesByNote
                                .computeIfAbsent(note, _ -> new ArrayList<>())
                                .add(request.target().name()));
            }
        }
        namesByNote.forEach((note, names) -> {
            String scope = names.size() == checked.size()
                    ? ""
                    : ". This applies only to these rows: " + String.join(", ", names);
            print("    " + note + scope);
        });
    }

    /** Runs a search, and prints its verdict and its explanation. */
    Checked search(CheckRequest request, Optional<Duration> time) throws SourceProblem {
        SearchCheck search;
        try (var _ = showProgress(request)) {
            search = SearchCheck.run(request, time, monitor);
        }
        CheckResult result = search.result();
        Target target = request.target();
        double seconds = result.elapsed().toNanos() / 1e9;
        SearchResult summary = SearchResult.of(target.name(), target.file().toString(), search.search(), seconds)
                .with(search.flaws());
        if (!summary.failed() && result.verdict() == Verdict.FAIL) {
            print("The search found nothing in " + summary.runs() + " small runs, but a full run fails.");
            table.print(result, verbosity.verbose);
            return explain(result);
        }
        table.print(summary, result.firstFailure().map(result::replay).orElse(""));
        if (isInterrupted()) {
            printInterrupted(result);
        } else if (summary.failure() != null && !verbosity.noStory) {
            CheckResult explained = explainFailure(result);
            Explanation story = explained.explanation().map(Found::explanation).orElse(null);
            return new Checked(explained, summary.with(story).with(addedAnomalies(result, explained)));
        }
        return new Checked(result, summary);
    }

    /** Prints why a check failed, or traces one that did not, as far as the options ask for that. */
    Checked explain(CheckResult result) throws SourceProblem {
        CheckResult explained = result;
        if (isInterrupted()) {
            printInterrupted(result);
        } else if (result.verdict() == Verdict.FAIL) {
            if (result.request().subject().runsAsProcesses()) {
                print("    a replay of processes is not exact: the seed fixes the requests and the faults, but not"
                        + " the timing");
            }
            if (!verbosity.noStory && !isBroker(result.request())) {
                explained = explainFailure(result);
            }
        } else if (verbosity.trace) {
            tracePass(result);
        }
        return new Checked(explained, CheckSummary.of(explained));
    }

    /** The table has already said so of a check that did not fail. */
    private void printInterrupted(CheckResult result) {
        if (result.verdict() == Verdict.FAIL) {
            print(INTERRUPTED);
        }
    }

    private CheckResult explainFailure(CheckResult failed) throws SourceProblem {
        CheckResult result;
        try (var _ = showProgress(failed.request())) {
            result = Explanations.of(failed, monitor);
        }
        Run run = result.firstFailure().orElseThrow();
        if (result.explanation().isPresent()) {
            table.print(result.explanation().get().explanation(), RunOrigin.afterSeed(result));
            if (verbosity.trace) {
                table.print(result.explanation().get().transcript());
            }
        } else if (result.obstacle().isPresent()) {
            addedAnomalies(failed, result).forEach(anomaly -> print("    " + anomaly.type() + ": " + anomaly.text()));
            print("    no explanation: " + result.obstacle().get());
            if (verbosity.trace) {
                printRecorded(run.outcome());
            }
        } else {
            String advice = "To try again: " + result.replay(run);
            print("", "Interrupted before the failing run was shrunk enough to explain it. " + advice, "");
        }
        return result;
    }

    private static List<Anomaly> addedAnomalies(CheckResult before, CheckResult after) {
        int known = before.firstFailure().orElseThrow().outcome().anomalies().size();
        return after.firstFailure().orElseThrow().outcome().anomalies().stream()
                .skip(known)
                .toList();
    }

    /** Prints every event of the first seed of each trial. */
    private void tracePass(CheckResult result) throws SourceProblem {
        Optional<SimulatedRunner> node = result.request().subject().simulator();
        if (node.isEmpty()) {
            result.series().forEach(runs -> printRecorded(runs.getFirst().outcome()));
        } else if (result.request().seeds() instanceof SeedChoice.Listed) {
            for (Run run : result.runs().toList()) {
                TracedRun traced;
                try (var _ = table.progress("tracing seed " + run.seed(), Table.UNKNOWN)) {
                    traced = TracedRun.of(node.get(), run, new Trace());
                }
                table.print(Transcript.of(traced.outcome().history(), traced.trace()));
            }
        } else {
            String replay = result.replay(result.decisiveRun().orElseThrow());
            print("    no trace, because no run failed. To trace a passing run: " + replay + " --trace");
        }
    }

    private void printRecorded(Outcome outcome) {
        outcome.trace().ifPresent(trace -> {
            table.print(Transcript.of(outcome.history(), trace));
            if (!trace.isComplete()) {
                print("    The trace ends here, because the judge records no more messages than this.");
            }
        });
    }

    private static boolean isBroker(CheckRequest request) {
        return request.target()
                .stage()
                .filter(stage -> stage.id().equals(BrokerCheck.STAGE))
                .isPresent();
    }

    private ProgressBars showProgress(CheckRequest request) {
        bars = new ProgressBars(table, request.target().name());
        return bars;
    }

    private void print(String... lines) {
        table.print(List.of(lines));
    }
}
