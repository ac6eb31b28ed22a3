package cli;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Plan;
import bench.check.RunLimit;
import bench.check.SearchCheck;
import bench.check.Subject;
import bench.check.Target;
import bench.plan.Mode;
import bench.plan.SeedChoice;
import bench.plan.StressRuns;
import bench.report.Table;
import bench.run.Arguments;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import bench.support.LastWords;
import bench.support.UserError;
import broker.check.BrokerCheck;
import broker.check.BrokerProgram;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import score.Limit;

/** Turns a command line into one {@link CheckRequest} for each stage or file, runs them, and prints the results. */
@Command(
        name = "check",
        description = "Tests a node in many simulated runs, and explains the first failure.",
        exitCodeList = {
            "0:every run passed",
            "1:a run failed, or a node does not compile or cannot be constructed",
            "2:no run failed, but a stage was vacuous: its runs proved nothing, for example because no fault"
                    + " occurred",
            Bench.USAGE_TEXT,
            Bench.IO_ERROR_TEXT
        },
        abbreviateSynopsis = true)
final class CheckCommand extends Verb {
    @Parameters(
            paramLabel = "STAGE|FILE",
            description = "A stage's solution (3c), a .java file, or another node's name (3d-tree4). If a file's"
                    + " name has no stage, put the stage first: 3a MyNode.java. Default: the solutions to stages"
                    + " 1 to 6c.")
    private List<String> words = List.of();

    @Mixin
    private SeedOptions seeds;

    @Mixin
    private ResultFiles files;

    @Mixin
    private FailureOptions onFailure;

    @Mixin
    private ProcessOptions processes;

    @Mixin
    private SandboxOption sandbox;

    @Mixin
    private StoreOption store;

    @Mixin
    private StrictnessOptions strictness;

    @Mixin
    private CheckPrinter.Verbosity verbosity;

    @Option(
            names = BrokerCheck.CLIENT,
            paramLabel = "NAME",
            description = "For stage 7: whether the clients use http or kafka. Default: http.")
    private String brokerClient;

    @Mixin
    private Searching searching;

    @Option(
            names = StressRuns.OPTION,
            description = "Make 200 runs, each with a random number of nodes, latency and mix of faults.")
    private boolean stress;

    @Option(
            names = RunLimit.OPTION,
            paramLabel = "FIGURE=N",
            description =
                    "Fail if a measured figure is worse than this, as in server_msgs_per_op=10. May be" + " repeated.")
    private Map<String, Double> limits = new LinkedHashMap<>();

    @Option(
            names = Plan.ALL_RUNS,
            description = "Also make the small runs and the stress runs with the options that you give, as grading"
                    + " does.")
    private boolean allRuns;

    @Mixin
    private Arguments arguments;

    @Override
    public Integer call() throws SourceProblem {
        if (sandbox.isOn()) {
            return sandbox.run(words);
        }
        requireCompatibleOptions();
        List<CheckRequest> requests = requests();
        processes.requireMeaning(
                requests.stream().flatMap(request -> request.trials().stream()).toList());
        List<Target> targets = requests.stream().map(CheckRequest::target).toList();
        files.open(targets, Stamp.of(spec));
        onFailure.prepare(targets.size());

        var table = new Table(out(), targets.stream().map(Target::name).toList());
        var printer = new CheckPrinter(table, verbosity, !processes.printsLogs(), processes::note);
        var checked = new ArrayList<CheckPrinter.Checked>();
        try (var _ = new LastWords(printer::interrupt)) {
            for (CheckRequest request : requests) {
                checked.add(searching.isAsked() ? printer.search(request, searching.time()) : check(request, printer));
                files.update(checked);
                if (processes.program().isEmpty() && !isBroker()) {
                    printer.printIfNoMark(request.target());
                }
            }
            if (!searching.isAsked()) {
                printer.printOmissions(checked);
            }
            files.finish(checked, verbosity.isVerbose());
            files.writeReport(checked, table, printer.isInterrupted());
        }
        store.requireComplete();
        if (!printer.isInterrupted()) {
            onFailure.finish(checked.getFirst().result(), table);
        }
        return exitCode(checked.stream()
                .map(each -> Verdict.named(each.summary().verdict()))
                .reduce(Verdict.PASS, Verdict::and));
    }

    private CheckPrinter.Checked check(CheckRequest request, CheckPrinter printer) throws SourceProblem {
        if (request.subject().runsAsProcesses() && !printer.isInterrupted()) {
            store.open(request.trials());
        }
        CheckResult result = printer.run(request);
        files.writeHistory(result);
        printer.printMissedGoals(result);
        CheckPrinter.Checked explained = printer.explain(result);
        store.finish(explained.result());
        return explained;
    }

    private void requireCompatibleOptions() {
        if (isBroker()) {
            List<OptionSpec> matched = spec.commandLine().getParseResult().matchedOptions();
            BrokerCheck.requireApplicable(
                    words, matched.stream().map(OptionSpec::longestName).toList());
        } else if (brokerClient != null) {
            throw new UserError("--client applies only to stage 7. Remove it, or run: check 7 --client kafka");
        }
        processes.read(words);
        SeedChoice choice = seeds.choice();
        searching.require(
                processes.isOn(),
                choice instanceof SeedChoice.First,
                choice instanceof SeedChoice.Listed,
                files.wantsHistory());
        if (stress && searching.simulatorOption().isPresent()) {
            throw new UserError("--stress draws runs at random, and --search and --schedule control the order of"
                    + " events. Use only one of them.");
        }
        if (!limits.isEmpty() && (stress || searching.simulatorOption().isPresent())) {
            throw new UserError(
                    "--limit applies to the official run. Remove it, or --stress, --search and --schedule.");
        }
        boolean choosesRuns =
                stress || searching.simulatorOption().isPresent() || strictness.level() == Strictness.OFFICIAL;
        if (allRuns && (choosesRuns || files.wantsHistory() || !(choice instanceof SeedChoice.Default))) {
            throw new UserError("--all-runs chooses the runs and their seeds. Remove it, or --seed, --seeds,"
                    + " --test-count, --history, --official, --stress and --search.");
        }
        if (files.wantsText() && searching.isAsked()) {
            throw new UserError("--text cannot write the results of --search. Use --json, or remove --search.");
        }
        onFailure.requireSimulation(processes.isOn());
        verbosity.requireCompatible();
    }

    private Mode mode() {
        if (allRuns) {
            return Mode.EXERCISE;
        }
        return stress ? Mode.STRESS : Mode.DEFAULT;
    }

    private boolean isBroker() {
        return words.contains(BrokerCheck.STAGE);
    }

    private List<CheckRequest> requests() throws SourceProblem {
        var options = new ArrayList<>(givenOptions());
        if (isBroker()) {
            SeedChoice choice = seedsFor(1);
            if (brokerClient != null) {
                options.addAll(List.of(BrokerCheck.CLIENT, brokerClient));
            }
            CheckRequest broker = BrokerCheck.of(BrokerProgram::build, options);
            return List.of(request(broker.subject(), broker.trials(), options).with(choice));
        }
        List<String> names =
                words.isEmpty() ? Stage.DEFAULT.stream().map(Stage::id).toList() : words;
        List<Target> targets = processes.program().isPresent()
                ? List.of(processes.programTarget())
                : NodeNames.here().targets(names);
        SeedChoice choice = seedsFor(targets.size());
        if (searching.schedule() != null) {
            options.addAll(List.of(SearchCheck.SCHEDULE, searching.schedule()));
        }
        var requests = new ArrayList<CheckRequest>();
        for (Target target : targets) {
            requests.add(build(target, options).with(choice));
        }
        return requests;
    }

    private SeedChoice seedsFor(int targetCount) {
        if (!files.wantsHistory()) {
            return seeds.choice();
        }
        return seeds.single(processes.isOn() || isBroker())
                .filter(_ -> targetCount == 1)
                .orElseThrow(() -> new UserError("--history writes a single run. Name one stage and a --seed."));
    }

    private CheckRequest build(Target target, List<String> options) throws SourceProblem {
        List<Trial> trials = searching.runs(target, processes.trials(target));
        if (!processes.isOn()) {
            NodeSource source = NodeSource.read(target.file());
            Optional<OwnThreads> threads = OwnThreads.in(source);
            if (threads.isEmpty() || target.isAnswer()) {
                return request(withJBangNote(Subject.simulated(target, source)), trials, options);
            }
            Optional<String> simulatorOption = searching.simulatorOption().or(onFailure::simulatorOption);
            if (simulatorOption.isPresent()) {
                throw new UserError(threads.get().refusalOf(simulatorOption.get()));
            }
            processes.note(threads.get().note());
        }
        List<Trial> possible =
                trials.stream().map(processes::withPossibleFaults).toList();
        Subject subject = processes.build(target, possible, store);
        return request(processes.program().isPresent() ? subject : withJBangNote(subject), possible, options);
    }

    private static Subject withJBangNote(Subject subject) throws SourceProblem {
        return subject.withJBangNote(NodeSource.read(subject.target().file()), true);
    }

    private CheckRequest request(Subject subject, List<Trial> trials, List<String> options) {
        Target target = subject.target();
        String name = processes.program().isPresent() && target.stage().isEmpty() ? "" : target.words();
        String replayArguments = (name + strictness.forReplay() + processes.forReplay()).strip();
        List<Trial> judged =
                trials.stream().map(trial -> trial.with(strictness.level())).toList();
        List<Limit> added = limits.entrySet().stream()
                .map(limit -> Limit.of(limit.getKey(), limit.getValue()).requireMeasuredIn(trials.getFirst()))
                .toList();
        return CheckRequest.of(subject.replayedBy(run -> run.command(replayArguments)), judged, options)
                .with(mode())
                .within(added)
                .until(seeds.stopRule())
                .keepingHistories(files.wantsHistory());
    }
}
