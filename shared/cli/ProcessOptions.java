package cli;

import bench.check.ProcessRunner;
import bench.check.Program;
import bench.check.SideBySide;
import bench.check.Subject;
import bench.check.Target;
import bench.run.Arguments;
import bench.run.ProcessFaults;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Shell;
import bench.support.UserError;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The part of {@code check} that runs nodes as processes. It accepts the command lines of {@code maelstrom test}. */
final class ProcessOptions {
    /** Jepsen's default. With {@code --node-count}, Maelstrom counts from n0 instead. */
    private static final List<String> DEFAULT_NODES = List.of("n1", "n2", "n3", "n4", "n5");

    private static final String DEFAULT_WORKLOAD = "lin-kv";
    private static final String WORKLOAD = "--workload";
    private static final String NODE_COUNT = "--node-count";
    private static final int MAX_JOBS = 64;

    private static final List<String> NEED_PROCESSES = List.of(
            "--jobs",
            "--store",
            "--log-stderr",
            "--log-net-send",
            "--log-net-recv",
            "--nodes",
            "--node",
            "--nodes-file");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--processes",
            description = "Run the nodes as real processes in real time, not in the simulator. --bin implies this.")
    private boolean processes;

    @Mixin
    private ProgramOptions programOptions;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "With processes: how many runs to make at the same time. Default: up to 4, or 1 with a"
                    + " --log option.")
    private Integer jobs;

    @Mixin
    private LogOptions logs;

    @Mixin
    private NodeNameOptions nodeNames;

    @Mixin
    private RemoteClusterOptions ignored;

    private List<String> stageWords;
    private List<String> given;
    private List<String> names;

    /**
     * Interprets the command line. Call this first.
     *
     * @param words the command's positional parameters
     */
    void read(List<String> words) {
        ParseResult command = spec.commandLine().getParseResult();
        requireProcessesFor(command);
        if (jobs != null) {
            UserError.unlessBetween("--jobs", jobs, 1, MAX_JOBS);
        }
        given = Arguments.givenIn(command);
        stageWords = programOptions.ownWords(command, words);
        if (program().isPresent() && given.contains(WORKLOAD)) {
            // Maelstrom passes every positional parameter to the program, even before "--".
            Predicate<String> isOurs = word -> Stage.find(word).isPresent() || word.endsWith(".java");
            programOptions.addArguments(
                    stageWords.stream().filter(isOurs.negate()).toList());
            stageWords = stageWords.stream().filter(isOurs).toList();
        }
        programOptions.addArguments(programOptions.trailingWords(command));
        names = chooseNames();
        RemoteClusterOptions.note(command).ifPresent(this::note);
    }

    private void requireProcessesFor(ParseResult command) {
        for (String option : NEED_PROCESSES) {
            if (!isOn() && command.hasMatchedOption(option)) {
                throw new UserError(option + " is for nodes that run as processes. Add --processes or --bin PROGRAM.");
            }
        }
    }

    private List<String> chooseNames() {
        List<String> named = nodeNames.names();
        if (given.contains(NODE_COUNT)) {
            if (!named.isEmpty()) {
                note(NODE_COUNT + " overrides the names of the nodes, as it does in Maelstrom");
            }
            return List.of();
        }
        return named.isEmpty() && isProgramOnly() ? DEFAULT_NODES : named;
    }

    boolean isOn() {
        return processes || program().isPresent();
    }

    Optional<Path> program() {
        return programOptions.program();
    }

    /** Whether a program is judged by Maelstrom's options alone, without a stage. */
    private boolean isProgramOnly() {
        return program().isPresent() && stageWords.isEmpty();
    }

    boolean printsLogs() {
        return logs.isAnySet();
    }

    /** Returns the target that {@code --bin} is judged as. Its file is the program. */
    Target programTarget() {
        Path program = program().orElseThrow();
        if (stageWords.size() > 1) {
            throw new UserError("--bin takes one stage (check 3c --bin PROGRAM), or a --workload."
                    + " Arguments for the program go after --.");
        }
        Optional<Stage> stage = stageWords.stream()
                .findFirst()
                .flatMap(word -> Target.named(word).stage());
        if (stage.isEmpty() && !stageWords.isEmpty() && !given.contains(WORKLOAD)) {
            throw new UserError(stageWords.getFirst() + " is not a stage. Arguments for the program go after --.");
        }
        return stage.map(found -> new Target(found.id(), program, stage)).orElseGet(() -> Target.of(program));
    }

    /** Returns the target's runs, with the nodes and the default workload that Maelstrom would use. */
    List<Trial> trials(Target target) {
        var options = new ArrayList<>(given);
        if (!names.isEmpty()) {
            options.addAll(List.of(NODE_COUNT, Integer.toString(names.size())));
        }
        if (isProgramOnly() && !given.contains(WORKLOAD)) {
            note("there is no stage and no " + WORKLOAD + ", so the workload is Maelstrom's default, "
                    + DEFAULT_WORKLOAD);
            options.addAll(List.of(WORKLOAD, DEFAULT_WORKLOAD));
        }
        return target.trials(options).stream()
                .map(trial -> trial.with(trial.options().withNodeNames(names)))
                .toList();
    }

    /** Refuses an option that none of the workloads uses. Maelstrom ignores it, so a pasted line only gets a note. */
    void requireMeaning(List<Trial> trials) {
        try {
            Target.requireMeaning(given, trials);
        } catch (UserError e) {
            if (!isProgramOnly()) {
                throw e;
            }
            note(e.getMessage());
        }
    }

    /** Builds the node if it is a Java file. */
    Subject build(Target target, List<Trial> trials, StoreOption store) throws SourceProblem {
        List<String> hazards = List.of();
        if (program().isEmpty() && target.isAnswer()) {
            Subject.simulated(target, NodeSource.read(target.file())); // Refuses one that is not deterministic.
        }
        var command = new ArrayList<>(BinCommand.command(target.file()));
        command.addAll(programOptions.arguments());
        if (program().isEmpty()) {
            hazards = NodeSource.read(target.file()).hazardsAsProcess();
        }
        PrintWriter out = spec.commandLine().getOut();
        int cores = Runtime.getRuntime().availableProcessors();
        boolean isAutomatic = jobs == null && !logs.isAnySet();
        int seedsAtOnce = isAutomatic ? SideBySide.runs(trials, cores) : Objects.requireNonNullElse(jobs, 1);
        int smallRunsAtOnce = isAutomatic || seedsAtOnce > 1 ? SideBySide.smallRuns(trials, cores) : 0;
        var runner = new ProcessRunner(
                command, hazards, store::folder, seed -> logs.printer(out, seed), seedsAtOnce, smallRunsAtOnce);
        return new Subject(target, runner);
    }

    Trial withPossibleFaults(Trial trial) {
        try {
            return ProcessFaults.restrict(trial, given);
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    /** Returns those of these options that a replay needs, each after a space. */
    String forReplay() {
        var text = new StringBuilder();
        if (program().isPresent()) {
            text.append(' ').append(new Program(program().get(), programOptions.arguments()).asOptions());
        } else if (processes) {
            text.append(" --processes");
        }
        if (!names.isEmpty() && !(isProgramOnly() && names.equals(DEFAULT_NODES))) {
            text.append(" --nodes ").append(Shell.quoted(String.join(",", names)));
        }
        return text.toString();
    }

    void note(String text) {
        spec.commandLine().getErr().println("note: " + text);
    }
}
