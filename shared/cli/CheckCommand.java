package cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.check.DecisiveRun;
import bench.check.NodeCheck;
import bench.check.SeedPlan;
import bench.check.SeedPlan.Histories;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.checker.Anomaly;
import bench.edn.EdnHistory;
import bench.edn.Notation;
import bench.explain.Explanation;
import bench.history.History;
import bench.report.Details;
import bench.report.HistoryFile;
import bench.report.Result;
import bench.report.SearchResult;
import bench.report.StageResult;
import bench.report.Table;
import bench.run.Arguments;
import bench.run.DefaultSeeds;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import bench.support.LastWords;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import brokercheck.BrokerCheck;
import brokercheck.BrokerProgram;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Judges stages or files: by simulation over many seeds, or as real processes. */
@Command(
        name = "check",
        description = "Runs a node in the simulator, with many seeds, and judges every run.",
        exitCodeListHeading = Bench.EXIT_CODES,
        exitCodeList = {
            "0:every run passed",
            "1:a run failed, or a node does not compile or cannot be constructed",
            "2:no run failed, but a stage was vacuous: its runs were inconclusive, for example because no fault"
                    + " occurred",
            Bench.USAGE_TEXT,
            Bench.IO_ERROR_TEXT
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpAutoWidth = true)
final class CheckCommand implements Callable<Integer> {
    private static final int DEFAULT_SEEDS = 20;
    private static final String INTERRUPTED = "Interrupted. These results cover only the runs that finished.";
    private static final String INEXACT_REPLAY =
            "    a replay of processes is not exact: the seed fixes the requests and the faults, but not the timing";

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "STAGE|FILE",
            description =
                    "A stage, such as 3c, or a .java file with a node. If a file's name does not start with its stage,"
                            + " name the stage before it: 3a BroadcastNode.java. Default: stages 1 to 6c. Stage 7 runs"
                            + " three real brokers.")
    private List<String> words = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description =
                    "Number of seeds to run, from 1 up. Skips seeds in which --nemesis partition would separate no"
                            + " nodes. Default: up to 20, stopping at the first that fails; with processes as many"
                            + " as --jobs; 1 for stage 7.")
    private Integer seedCount;

    @Option(
            names = "--test-count",
            paramLabel = "N",
            description = "Run up to N seeds, and stop at the first that fails, as Maelstrom does.")
    private Integer testCount;

    @Option(
            names = "--seed",
            paramLabel = "K",
            description = "Run only this seed. The same seed always gives the same simulated run.")
    private Long seed;

    @Option(names = "--json", paramLabel = "OUT", description = "Write the results to this file as JSON.")
    private Path json;

    @Option(
            names = "--history",
            paramLabel = "OUT",
            description =
                    "Write the history of one run to this file, one event per line: in Jepsen's format if OUT ends in"
                            + " .edn, otherwise as JSON.")
    private Path history;

    @Option(
            names = "--text",
            paramLabel = "OUT",
            description = "Also write the command and the table, without the time column, to this file.")
    private Path text;

    @Mixin
    private ReportOption page;

    @Mixin
    private FailureOptions onFailure;

    @Mixin
    private ProcessOptions processes;

    @Mixin
    private StoreOption store;

    @Mixin
    private StrictnessOptions strictness;

    @Option(
            names = "--no-story",
            description =
                    "Report failures without explaining them. This is faster, because it skips shrinking the failing"
                            + " run.")
    private boolean noStory;

    @Option(
            names = "--trace",
            description = "Print every event of the explained run, or of the passing run given by --seed.")
    private boolean trace;

    @Option(
            names = "--verbose",
            description = "Also list the seeds that ran, and which other consistency models the runs rule out.")
    private boolean verbose;

    @Option(
            names = BrokerCheck.CLIENT,
            paramLabel = "NAME",
            description = "For stage 7: http, or kafka for Apache Kafka's Java client. Default: http.")
    private String brokerClient;

    @Mixin
    private Searching searching;

    @Mixin
    private Variation variation;

    @Mixin
    private Arguments arguments;

    private List<String> given;
    private final List<NodeCheck> jobs = new ArrayList<>();
    private volatile boolean interrupted;

    @Override
    public Integer call() throws SourceProblem {
        given = Arguments.givenIn(spec.commandLine().getParseResult());
        if (isBroker()) {
            var options = spec.commandLine().getParseResult().matchedOptions();
            BrokerCheck.requireApplicable(
                    words, options.stream().map(OptionSpec::longestName).toList());
        }
        if (brokerClient != null) {
            if (!isBroker()) {
                throw new UserError("--client applies only to stage 7. Remove it, or run: check 7 --client kafka");
            }
            given = new ArrayList<>(given);
            given.addAll(List.of(BrokerCheck.CLIENT, brokerClient));
        }
        processes.read(words);
        searching.require(processes.isOn(), seedCount != null || testCount != null, seed != null, history != null);
        variation.read(new Variation.Request(
                given,
                strictness.level(),
                seed != null || seedCount != null || testCount != null,
                searching.isAsked() || searching.schedule() != null));
        onFailure.requireSimulation(processes.isOn());
        requireValidSeeds();
        if (isBroker()) {
            requireSingleRunForHistory(1);
            jobs.add(BrokerCheck.of(BrokerProgram::build, given, strictness.level() == Strictness.STRICT));
        } else {
            for (var target : targets()) jobs.add(warned(prepare(target)));
        }
        processes.requireMeaning(
                jobs.stream().flatMap(job -> job.trials().stream()).toList());
        var nodes = jobs.stream().map(job -> job.target().file()).toList();
        var results = new Output("--json", json, nodes);
        var operations = new Output("--history", history, nodes);
        var lines = new Output("--text", text, nodes);
        results.requireOtherThan(operations);
        lines.requireOtherThan(results);
        lines.requireOtherThan(operations);
        page.prepare(nodes, results, operations, lines);
        onFailure.prepare(jobs.size());
        var stamp = Stamp.of(spec);
        var table = new Table(spec.commandLine().getOut(), names(jobs));
        var runs = new ArrayList<Result>();
        try (var lastWords = new LastWords(this::interrupt)) {
            for (var job : jobs) {
                if (interrupted) break;
                runs.add(searching.isAsked() ? search(job, table, operations) : judge(job, table, operations));
                if (runs.size() < jobs.size()) results.writeSoFar(Output.json(Map.of("runs", runs)));
            }
            results.write(Output.json(Map.of("runs", runs)));
            lines.write(out -> out.write(text(stamp, jobs, runs).getBytes(UTF_8)));
            page.write(table, interrupted);
        }
        store.requireComplete();
        if (!interrupted) onFailure.finish(jobs.getFirst(), table);
        if (runs.stream().anyMatch(Result::failed)) return Bench.FAIL;
        return runs.stream().anyMatch(Result::showsNothing) ? Bench.VACUOUS : Bench.PASS;
    }

    private boolean isBroker() {
        return words.contains(BrokerCheck.STAGE);
    }

    private static List<String> names(List<NodeCheck> jobs) {
        return jobs.stream().map(job -> job.target().name()).toList();
    }

    /** As a page shows it. */
    private String text(Stamp stamp, List<NodeCheck> jobs, List<Result> runs) {
        var lines = new StringWriter();
        lines.append(stamp.prompt(text));
        var table = new Table(new PrintWriter(lines), names(jobs), false);
        for (int i = 0; i < runs.size(); i++)
            if (runs.get(i) instanceof StageResult result)
                table.print(result, details(jobs.get(i)), replay(jobs.get(i).target(), result));
        return lines.toString();
    }

    private void interrupt() {
        interrupted = true;
        jobs.forEach(NodeCheck::stop);
        searching.stop();
    }

    private void requireValidSeeds() {
        if (seed != null && seedCount != null)
            throw new UserError("--seed runs one seed and --seeds runs several. Use only one of them.");
        if (testCount != null && (seed != null || seedCount != null)) {
            throw new UserError("--test-count chooses the seeds. Do not combine it with --seed or --seeds.");
        }
        UserError.unlessBetween(testCount != null ? "--test-count" : "--seeds", numberOfSeeds(), 1, 1_000_000);
    }

    private int numberOfSeeds() {
        if (seedCount != null) {
            return seedCount;
        }
        if (testCount != null) {
            return testCount;
        }
        return seed != null || processes.isOn() || isBroker() ? 1 : DEFAULT_SEEDS;
    }

    private List<Long> seeds(NodeCheck job) {
        List<Trial> trials = job.trials();
        if (seed != null) {
            return List.of(seed);
        }
        boolean fillsTheCores = usesProcesses(job) && seedCount == null && testCount == null && history == null;
        return DefaultSeeds.first(fillsTheCores ? processes.seedsAtOnce(trials) : numberOfSeeds(), trials);
    }

    private long firstSeed(List<Trial> trials) {
        return seed != null ? seed : DefaultSeeds.first(1, trials).getFirst();
    }

    private Details details(NodeCheck job) {
        return new Details(job.trials().getFirst().options().consistencyModels(), verbose);
    }

    private List<Target> targets() {
        if (text != null && searching.isAsked())
            throw new UserError("--text cannot write the results of --search. Use --json, or remove --search.");
        if (trace && noStory)
            throw new UserError("--trace shows the shrunk run, which --no-story skips. Remove one of them.");
        var all = words.isEmpty() ? Stage.DEFAULT.stream().map(Stage::id).toList() : words;
        var targets =
                processes.program().isPresent() ? List.of(processes.programTarget()) : Target.allNamed(all, given);
        requireSingleRunForHistory(targets.size());
        return targets;
    }

    private void requireSingleRunForHistory(int targetCount) {
        if (history != null && (targetCount != 1 || numberOfSeeds() != 1))
            throw new UserError("--history writes a single run. Name one stage and a --seed.");
    }

    private NodeCheck prepare(Target target) throws SourceProblem {
        var trials = searching.runs(target, processes.trials(target)).stream()
                .map(trial -> trial.with(strictness.level()))
                .toList();
        if (!processes.isOn()) {
            NodeSource source = NodeSource.read(target.file());
            Optional<OwnThreads> threads = OwnThreads.in(source);
            if (threads.isEmpty() || target.isAnswer()) {
                return NodeCheck.simulated(target, source, trials);
            }
            Optional<String> simulatorOption = searching.simulatorOption().or(onFailure::simulatorOption);
            if (simulatorOption.isPresent()) {
                throw new UserError(threads.get().refusalOf(simulatorOption.get()));
            }
            processes.note(threads.get().note());
        }
        return processes.check(target, trials, store);
    }

    /** Whether the job's nodes are processes, because the command line says so or because they have threads. */
    private boolean usesProcesses(NodeCheck job) {
        return job.simulated().isEmpty() && !isBroker();
    }

    /** The same job, whose first outcome says too why a stock JBang would fail with the file. */
    private NodeCheck warned(NodeCheck job) throws SourceProblem {
        if (processes.program().isPresent()) return job;
        var shared = Repository.root().resolve("shared");
        var refusals = NodeSource.read(job.target().file()).refusedByJBang(shared);
        if (refusals.isEmpty()) return job;
        var warning = Anomaly.warns(Simulation.JBANG_FAILS, refusals.size(), String.join("\n        ", refusals));
        return job.reporting(strictness.level().apply(warning));
    }

    /** The first seed is run as in any check, since two runs as small as a search's would often agree by luck. */
    private Result search(NodeCheck job, Table table, Output operations) throws SourceProblem {
        var made = job.simulated().orElseThrow();
        var first = job.runOnce(firstSeed(job.trials())).orElseThrow();
        var flaws = first.anomalies().stream()
                .filter(anomaly -> Simulation.isOfTheSource(anomaly) || anomaly.severity() == Anomaly.Severity.WARNS)
                .toList();
        long beganNanos = System.nanoTime();
        var found = searching.search(job.target(), job.trials(), made.nodes(), seed, table);
        double wallSeconds = (System.nanoTime() - beganNanos) / 1e9;
        var result = SearchResult.of(job.target().name(), job.target().file().toString(), found, wallSeconds)
                .with(flaws);
        choose(job, new DecisiveRun(job.trials().getFirst(), first), null, replay(job.target(), given, null));
        if (!result.failed() && first.verdict() == Verdict.FAIL) {
            table.print(List.of("The search found nothing in " + found.runs() + " small runs, but a full run fails."));
            return report(
                    job, new Judged(job.result(List.of(List.of(first)), wallSeconds), job.trials()), table, operations);
        }
        var failure = result.failure();
        var replay = failure == null ? "" : replay(job.target(), given, failure.schedule()) + failure.seed();
        found.failure()
                .map(run -> new DecisiveRun(run.trial(), run.outcome()))
                .ifPresent(run -> choose(job, run, null, replay(job.target(), given, failure.schedule())));
        table.print(result, replay);
        if (interrupted) table.print(List.of(INTERRUPTED));
        if (failure == null || interrupted || noStory) return result;
        return job.explainer(table, trace).explain(result, found.failure().orElseThrow(), replay);
    }

    /** @param trials those of the result's decisive seed, if its runs are varied */
    private record Judged(StageResult result, List<Trial> trials) {}

    private StageResult judge(NodeCheck job, Table table, Output operations) throws SourceProblem {
        if (usesProcesses(job)) {
            store.open(job.trials());
        }
        Judged judged = variation
                .smallRuns(job)
                .map(runs -> run(job, runs, runs.seeds(), table))
                .filter(small -> small.result().failed() || job.wasStopped())
                .or(() -> variation.stressRuns(job).map(runs -> run(job, runs, stressSeeds(runs), table)))
                .orElseGet(() -> runTrials(job, table));
        interrupted |= job.wasStopped();
        StageResult reported = report(job, judged, table, operations);
        String replay = replay(job.target(), reported);
        store.finish(judged.trials(), reported, replay);
        DecisiveRun.of(judged.trials(), reported).ifPresent(run -> choose(job, run, reported.story(), replay));
        return reported;
    }

    private Judged runTrials(NodeCheck job, Table table) {
        SeedPlan plan = plan(job, seeds(job));
        try (var progress =
                progress(job, table, plan.seeds().size() * job.trials().size())) {
            return new Judged(job.run(plan, progress::step), job.trials());
        }
    }

    private Judged run(NodeCheck job, VariedRuns runs, List<Long> seeds, Table table) {
        try (var progress = progress(job, table, seeds.size())) {
            StageResult result = runs.run(job, plan(job, seeds), progress::step);
            long decisive = result.failed() ? result.firstFailingSeed() : seeds.getFirst();
            return new Judged(result.replayedWith(runs.options(decisive)), List.of(runs.trial(decisive)));
        }
    }

    private List<Long> stressSeeds(VariedRuns runs) {
        if (seed != null) {
            return List.of(seed);
        }
        boolean isCounted = seedCount != null || testCount != null || history != null;
        return isCounted ? DefaultSeeds.first(numberOfSeeds(), List.of()) : runs.seeds();
    }

    private SeedPlan plan(NodeCheck job, List<Long> seeds) {
        return new SeedPlan(seeds, seedCount == null, histories(job));
    }

    private Table.Progress progress(NodeCheck job, Table table, long runs) {
        return processes.printsLogs()
                ? Table.Progress.HIDDEN
                : table.progress(job.target().name(), runs);
    }

    /** Tells the options that are about a single run which one stands for the check. */
    private void choose(NodeCheck job, DecisiveRun run, Explanation explanation, String replay) {
        page.choose(job, run, explanation, replay);
        onFailure.choose(run);
    }

    private Histories histories(NodeCheck job) {
        if (history != null) {
            return Histories.ALL;
        }
        if (usesProcesses(job) || (isBroker() && page.isAsked())) {
            return Histories.OF_DECISIVE_RUNS;
        }
        return seedCount == null && !noStory ? Histories.OF_FAILURES : Histories.NONE;
    }

    private StageResult report(NodeCheck job, Judged judged, Table table, Output operations) throws SourceProblem {
        StageResult result = judged.result();
        table.print(result, details(job), replay(job.target(), result));
        table.print(Variation.notes(result, judged.trials().getFirst()));
        if (isBroker()) {
            table.print(BrokerCheck.furtherRemarks(result.runs().getFirst(), result.remarks()));
        }
        var notation = job.trials().getFirst().workload().notation();
        result.runs().stream()
                .flatMap(List::stream)
                .max(Comparator.comparing(Outcome::verdict))
                .map(Outcome::history)
                .ifPresent(
                        worst -> operations.write(out -> write(worst, notation, new OutputStreamWriter(out, UTF_8))));
        if (interrupted) {
            table.print(List.of(INTERRUPTED));
            return result;
        }
        if (usesProcesses(job) && result.failed()) {
            table.print(List.of(INEXACT_REPLAY));
        }
        return isBroker() ? result : explain(job, judged, table);
    }

    /** As Jepsen does where the file's name asks for EDN, and as JSON otherwise. */
    private void write(History<?> run, Notation<?> notation, Writer writer) throws IOException {
        if (history.toString().endsWith(".edn")) EdnHistory.write(run, notation, writer);
        else HistoryFile.write(run, writer);
    }

    /** Says why a stage failed, or shows a run that did not, as far as that is asked. */
    private StageResult explain(NodeCheck job, Judged judged, Table table) throws SourceProblem {
        StageResult result = judged.result();
        var explainer = job.explainer(table, trace);
        var replay = replay(job.target(), result);
        if (result.failed()) return noStory ? result : explainer.explain(result, judged.trials(), replay);
        if (trace && (seed != null || usesProcesses(job))) explainer.show(result, judged.trials());
        else if (trace)
            table.print(List.of("    no trace, because no run failed. To trace a passing run: " + replay
                    + result.runs().getFirst().getFirst().seed() + " --trace"));
        return result;
    }

    private String replay(Target target, StageResult result) {
        return replay(target, result.replayOptions().isEmpty() ? given : result.replayOptions(), searching.schedule());
    }

    /**
     * The command that runs a seed again, but for the seed.
     *
     * @param schedule of that run; null where it has none
     */
    private String replay(Target target, List<String> options, String schedule) {
        var command = new StringBuilder(command(target));
        command.append(strictness.forReplay());
        command.append(processes.forReplay());
        for (var word : options) command.append(' ').append(Shell.quoted(word));
        if (schedule != null) command.append(" --schedule ").append(Shell.quoted(schedule));
        return command.append(" --seed ").toString();
    }

    private String command(Target target) {
        if (processes.program().isPresent() && target.stage().isEmpty()) return Repository.launcher() + " check";
        return Repository.launcher() + " check " + target.words();
    }
}
