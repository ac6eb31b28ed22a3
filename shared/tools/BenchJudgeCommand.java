package tools;

import bench.edn.KvNotation;
import bench.history.BadHistory;
import bench.process.Children;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import cli.Bench;
import cli.HistorySource;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.measure.CheckComparison;
import tools.measure.LoopComparison;
import tools.measure.judge.Checkers;
import tools.measure.judge.KvFiles;
import tools.measure.judge.Runs;
import tools.measure.judge.Sheet;

/** Measures the judge: how long it simulates, and how its checkers grow with the history. */
@Command(
        name = "bench-judge",
        description = "Measures the speed and memory use of the simulator and the checkers.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpAutoWidth = true)
final class BenchJudgeCommand implements Callable<Integer> {
    private static final String LOOPS = "loops";
    private static final String LEARNERS = "learners";
    private static final List<String> PARTS = Stream.concat(
                    Runs.STAGES.stream(), Stream.of("registers", "lists", "linearizability", "files", LOOPS))
            .toList();
    private static final int LEAST_OPERATIONS = 1_000;
    private static final int MOST_OPERATIONS = 1_000_000;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "PART",
            description = "Measure only these parts: 3c, 3d, 5c, 6c, registers, lists, linearizability, files, loops."
                    + " With --baseline: learners, loops. A part can also be a history file of the workload kv.")
    private List<String> parts = PARTS;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds of 3c to simulate. Default: 1000.")
    private int seeds = 1_000;

    @Option(
            names = "--operations",
            paramLabel = "N",
            description = "Check histories of 1000, 10000, ... operations, up to this many. Default: 1000000.")
    private int operations = MOST_OPERATIONS;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "How long to repeat each short task, once to warm up and once to measure. Default: 1.")
    private double seconds = 1;

    @Option(
            names = "--here",
            description = "Measure in this JVM, instead of starting a new one with a 4 GiB heap limit.")
    private boolean here;

    @Option(
            names = "--baseline",
            paramLabel = "COMMIT",
            description = "Compare the time and memory of whole check commands with those of this Git commit."
                    + " Without a part, it checks the solutions.")
    private String baseline;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Number of runs per command for loops and --baseline. Default: 3.")
    private int runs = 3;

    @Override
    public Integer call() throws IOException, InterruptedException, SourceProblem {
        UserError.unlessBetween("--runs", runs, 1, 99);
        if (baseline != null) {
            compareWithBaseline();
            return ExitCodes.PASS;
        }
        if (parts.contains(LEARNERS)) {
            throw new UserError("the part learners compares with another commit. Add --baseline COMMIT");
        }
        for (var part : parts)
            if (!PARTS.contains(part) && !Files.isRegularFile(Path.of(part)))
                throw new UserError("there is no part \"" + part + "\". The parts are " + String.join(", ", PARTS)
                        + ", or a history file of the workload kv");
        UserError.unlessBetween("--seeds", seeds, 1, 1_000_000);
        UserError.unlessBetween("--operations", operations, LEAST_OPERATIONS, MOST_OPERATIONS);
        if (!(seconds >= 0 && seconds <= 3600))
            throw new UserError("--seconds is " + seconds + "; it must be between 0 and 3600");
        if (parts.contains(LOOPS)) {
            LoopComparison.print(
                    Bench.class, runs, spec.commandLine().getOut()); // its JVMs need the options of this one
            parts = parts.stream().filter(part -> !part.equals(LOOPS)).toList();
        }
        if (parts.isEmpty()) {
            return ExitCodes.PASS;
        }
        if (!here) return inAJvmOfItsOwn();
        measure(new Sheet(spec.commandLine().getOut(), seconds));
        return ExitCodes.PASS;
    }

    private void compareWithBaseline() throws IOException, InterruptedException {
        var comparison = CheckComparison.with(baseline, runs, spec.commandLine().getOut());
        boolean namesLearners = parts.contains(LEARNERS);
        boolean namesLoops = parts.contains(LOOPS) && !parts.equals(PARTS);
        if (namesLearners) {
            comparison.printLearners();
        }
        if (namesLoops) {
            comparison.printLoops();
        }
        if (!namesLearners && !namesLoops) {
            comparison.printSolutions();
        }
    }

    private void measure(Sheet sheet) throws IOException, SourceProblem {
        var checkers = new Checkers(operations, sheet);
        var kvFiles = new KvFiles(sheet);
        for (var part : parts)
            switch (part) {
                case "registers" -> checkers.measureRegisters();
                case "lists" -> checkers.measureLists();
                case "linearizability" -> checkers.measureLinearizability();
                case "files" -> checkers.measureFiles();
                case String stage when Runs.STAGES.contains(stage) -> measureRuns(stage, sheet);
                default -> measureFile(Path.of(part), kvFiles);
            }
    }

    private static void measureFile(Path file, KvFiles kvFiles) {
        String name = file.getFileName().toString().replaceFirst("\\..*", "");
        try {
            kvFiles.measure(name, new HistorySource(file).read(new KvNotation()).history());
        } catch (BadHistory e) {
            throw new UserError(file + " is not a history of the workload kv: " + e.getMessage());
        }
    }

    private void measureRuns(String stage, Sheet sheet) throws SourceProblem {
        Runs.measure(Repository.root().resolve("challenges"), stage, seeds, sheet);
    }

    /** Java takes a part of the machine's memory; here it is to be the same everywhere. */
    private int inAJvmOfItsOwn() throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Children.java().toString(),
                "-Xmx4g",
                "-Dbench.root=" + Repository.root(),
                "-cp",
                System.getProperty("java.class.path"),
                Tools.class.getName()));
        command.addAll(List.of(
                spec.name(), "--here", "--seeds=" + seeds, "--operations=" + operations, "--seconds=" + seconds, "--"));
        command.addAll(parts);
        var process = Children.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
        PrintWriter out = spec.commandLine().getOut();
        for (var lines = process.inputReader(); ; out.flush()) {
            var line = lines.readLine();
            if (line == null) return process.waitFor();
            out.println(line);
        }
    }
}
