package tools;

import static bench.support.Grid.number;

import bench.check.Target;
import bench.report.Excerpt;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Grid;
import bench.support.Repository;
import bench.support.UserError;
import bench.workload.KafkaWorkload;
import cli.BinCommand;
import cli.Output;
import cli.Stamp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import score.Capacity;
import score.Entrant;
import tools.measure.LongLog;
import tools.measure.kit.LiveTable;

/** Measures what a stage's answers serve as processes, beside each other. */
@Command(
        name = "bench-stage",
        description = "Measures throughput, in operations per second, with real processes: for a stage's solution, its"
                + " variants, and any programs that you name.",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class BenchStageCommand implements Callable<Integer> {
    private static final List<Integer> LOG_SIZES = List.of(10_000, 100_000, 1_000_000);
    private static final List<Integer> LOG_NODE_COUNTS = List.of(1, 2, 3, 5, 9);

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "STAGE", index = "0", description = "A stage, such as 5c.")
    private String id;

    @Parameters(
            paramLabel = "PROGRAM",
            index = "1..*",
            description = "Another node to compare, such as docs/nodes/logs.py.")
    private List<Path> programs = List.of();

    @Option(names = "--adoc", paramLabel = "OUT", description = "Write the results to this file as an AsciiDoc table.")
    private Path adoc;

    @Option(
            names = "--long-log",
            description =
                    "Instead, measure the solution's latency and memory as one log grows, at several cluster sizes."
                            + " Takes minutes.")
    private boolean longLog;

    @Option(
            names = "--variants",
            paramLabel = "NAME",
            split = ",",
            description = "Measure only these variants beside the solution, as in hardened,majority (default: all).")
    private List<String> variants = List.of();

    @Option(
            names = "--simulate",
            description = "Add the simulator's figures, with the service time that fits the fastest Java node.")
    private boolean simulates;

    @Override
    public Integer call() throws SourceProblem {
        var stage = Target.named(id)
                .stage()
                .orElseThrow(() -> new UserError(id + " does not belong to a stage. Name a stage, such as 5c."));
        if (longLog && !(stage.workload() instanceof KafkaWorkload))
            throw new UserError("--long-log needs a stage that keeps logs, such as 5c; " + id + " keeps none");
        if (longLog && !programs.isEmpty())
            throw new UserError("--long-log measures only the stage's solution. Remove " + programs.getFirst());
        var adocOut = new Output("--adoc", adoc);
        var stamp = Stamp.of(spec);
        var table = longLog ? growth(BinCommand.command(Target.named(id).file())) : served(stage);
        adocOut.write(Output.text(stamp.above(table.toAsciiDoc())));
        return ExitCodes.PASS;
    }

    private Grid served(Stage stage) throws SourceProblem {
        var files = files(stage);
        var commands = new LinkedHashMap<String, List<String>>(); // All are built before the first one is measured.
        for (var name : files.keySet()) {
            commands.put(name, BinCommand.command(files.get(name)));
        }
        var real = new LinkedHashMap<String, Double>();
        var rows = new ArrayList<List<String>>();
        var out = spec.commandLine().getOut();
        var table = new LiveTable(out, "%-28s %-8s %14s  %s");
        table.print("node", "verdict", "ops per second", "");
        Capacity.of(commands.firstEntry().getValue(), stage); // whoever came first would meet a bench that is slow yet
        double first = 0;
        for (var name : commands.keySet()) {
            var capacity = Capacity.of(commands.get(name), stage);
            if (first == 0) first = capacity.operationsPerSecond();
            var verdict = capacity.outcome().verdict().name().toLowerCase(Locale.ROOT);
            var served = number("%.0f", capacity.operationsPerSecond());
            var ratio = number("x%.2f", capacity.operationsPerSecond() / first);
            table.print(name, verdict, served, ratio);
            capacity.outcome().anomalies().stream().map(Excerpt::note).forEach(out::println);
            out.flush();
            rows.add(List.of(name, verdict, served, ratio));
            real.put(name, capacity.operationsPerSecond());
        }
        out.println("The first official run with " + String.join(" ", Capacity.DEMAND)
                + ": each client sends its next request as soon as it has a reply. x is the ratio to the first row.");
        var grid = new Grid("Stage " + stage.id(), List.of("Node", "Verdict", "Operations per second", "Ratio"), rows);
        return simulates ? withModel(grid, stage, files, real) : grid;
    }

    /** The fastest Java node sets the service time, because its processors limit it, and not its round trips. */
    private Grid withModel(Grid grid, Stage stage, Map<String, Path> files, Map<String, Double> real)
            throws SourceProblem {
        List<String> sources = files.keySet().stream()
                .filter(name -> files.get(name).toString().endsWith(".java"))
                .toList();
        String fastest = Collections.max(sources, Comparator.comparing(real::get));
        var model = CapacityModel.calibrated(stage, files.get(fastest), real.get(fastest));
        var rows = new ArrayList<List<String>>();
        for (List<String> row : grid.rows()) {
            String name = row.getFirst();
            String simulated = sources.contains(name) ? number("%.0f", model.operationsPerSecond(files.get(name))) : "";
            rows.add(Stream.concat(row.stream(), Stream.of(simulated)).toList());
        }
        String heading = "Simulated, at " + model.option().getLast() + " ms per message";
        var both = new Grid(
                grid.title(),
                Stream.concat(grid.header().stream(), Stream.of(heading)).toList(),
                rows);
        spec.commandLine().getOut().println(both.toText());
        return both;
    }

    /** What one log of the answer costs as it grows, with few nodes and with more. */
    private Grid growth(List<String> command) {
        var header = List.of(
                "Nodes",
                "Messages",
                "Send (µs)",
                "Poll of the last " + LongLog.POLLED + " (µs)",
                "Visible on all nodes after (ms)",
                "Memory per node (MB)",
                "After a full read (MB)");
        var rows = new ArrayList<List<String>>();
        var out = spec.commandLine().getOut();
        for (int nodeCount : LOG_NODE_COUNTS) {
            out.println("Nodes: " + nodeCount + " of " + LOG_NODE_COUNTS);
            out.flush();
            try {
                for (var log : LongLog.measure(command, nodeCount, LOG_SIZES)) rows.add(row(log));
            } catch (IOException e) {
                throw new UserError("cannot measure a growing log on " + nodeCount + " nodes: " + UserError.reason(e));
            }
        }
        var grid = new Grid("A growing log", header, rows);
        out.print(grid.toText());
        return grid;
    }

    private static List<String> row(LongLog log) {
        return Stream.of(
                        log.nodes(),
                        log.messages(),
                        log.sendMicros(),
                        log.pollMicros(),
                        log.lagMillis(),
                        log.unreadMegabytes(),
                        log.readMegabytes())
                .map(figure -> number("%,.0f", figure.doubleValue()))
                .toList();
    }

    /** Returns the stage's solution, followed by the variants that were asked for. */
    private List<Entrant> entrants(Stage stage) throws SourceProblem {
        List<Entrant> all = Entrant.of(stage, Repository.root());
        if (variants.isEmpty()) {
            return all;
        }
        var chosen = new ArrayList<>(List.of(all.getFirst()));
        for (String variant : variants) {
            String name = stage.id() + "-" + variant;
            chosen.add(all.stream()
                    .filter(entrant -> entrant.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new UserError("--variants: there is no challenges/variants/" + name + ".java")));
        }
        return chosen;
    }

    /** Returns each node's source or program, by its name. */
    private SequencedMap<String, Path> files(Stage stage) throws SourceProblem {
        var files = new LinkedHashMap<String, Path>();
        entrants(stage).forEach(entrant -> files.put(entrant.name(), entrant.file()));
        programs.forEach(program -> files.put(program.getFileName().toString(), program));
        return files;
    }
}
