package tools;

import static bench.support.Grid.number;

import bench.launch.Executable;
import bench.process.Children;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.measure.Contender;
import tools.measure.Contender.Round;
import tools.measure.OtherLanguages;
import tools.measure.kit.LiveTable;

/** Measures a node as a process, beside other ways to run one. */
@Command(
        name = "bench-node",
        description =
                "Measures the start-up time, memory and throughput of an echo node, and compares them with plain java"
                        + " -jar, Python and Go.",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class BenchNodeCommand implements Callable<Integer> {
    private static final String ROW = "%-10s %8.2f %6s %9.2f %6s %9.0f %6s %9.0f %6s %10.0f %6s";
    private static final String HEADER =
            "node         start (s)      25 at once (s)     memory (MB)  after echoes (MB)   echoes per second";

    private static final List<ToDoubleFunction<Round>> FIGURES = List.of(
            Round::startSeconds,
            Round::startAllSeconds,
            Round::startedMegabytes,
            Round::usedMegabytes,
            Round::echoesPerSecond);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of times to measure everything. The medians are reported.")
    private int rounds = 3;

    @Override
    public Integer call() throws IOException, SourceProblem {
        if (rounds < 1) throw new UserError("--rounds is " + rounds + "; it must be 1 or more");
        var contenders = contenders(
                Files.createDirectories(Repository.root().resolve("build").resolve("bench-node")));
        var out = spec.commandLine().getOut();
        for (int round = 1; round <= rounds; round++) { // in turn, so that all meet the same weather
            out.println("Round " + round + " of " + rounds + ": "
                    + contenders.stream().map(Contender::name).collect(Collectors.joining(", ")));
            out.flush();
            for (var contender : contenders) measure(contender);
        }
        out.println(HEADER);
        var table = new LiveTable(out, ROW);
        contenders.forEach(contender -> table.print(row(contender, contenders.getFirst())));
        out.println("Medians of " + rounds + " rounds; x is the ratio to the first row. Memory includes shared pages.");
        return ExitCodes.PASS;
    }

    private static void measure(Contender contender) {
        try {
            contender.measure();
        } catch (IOException e) {
            throw new UserError("cannot measure " + contender.name() + ": " + UserError.reason(e)
                    + ". If the machine is busy, try again when it is idle.");
        }
    }

    private static List<Contender> contenders(Path folder) throws IOException, SourceProblem {
        var echo = Executable.make(Repository.root().resolve("challenges").resolve("1.java"), folder.resolve("1"));
        var java = Children.java().toString();
        var contenders = new ArrayList<>(List.of(
                new Contender("bin", List.of(echo.script().toString())),
                new Contender("java -jar", List.of(java, "-jar", echo.jar().toString()))));
        OtherLanguages.python(folder).ifPresent(contenders::add);
        OtherLanguages.go(folder).ifPresent(contenders::add);
        return contenders;
    }

    private static Object[] row(Contender contender, Contender first) {
        var cells = new ArrayList<Object>(List.of(contender.name()));
        for (ToDoubleFunction<Round> figure : FIGURES) {
            cells.add(contender.median(figure));
            cells.add(number("x%.2f", contender.median(figure) / first.median(figure)));
        }
        return cells.toArray();
    }
}
