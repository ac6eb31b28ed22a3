package tools.measure;

import static bench.support.Grid.number;

import bench.process.JvmCommand;
import bench.support.ExitCodes;
import bench.support.Repository;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.measure.kit.LiveTable;
import tools.measure.kit.Samples;

/** Compares whole checks of nodes that loop for ever with the check of an ordinary wrong node. */
public final class LoopComparison {
    private record Mistake(String name, String file) {}

    private static final Mistake STARTER = new Mistake("3c: the starter", "challenges/exercises/3c-broadcast.java");
    private static final List<Mistake> MISTAKES = List.of(
            STARTER,
            new Mistake("3b: forwards everything with send", "tests/gallery/nodes/3b-storm.java"),
            new Mistake("3b: forwards everything with rpc", "tests/bench/run/nodes/3b-forwards-request.java"),
            new Mistake("4: retries a cas of a missing key", "tests/gallery/nodes/4-creates-nothing.java"),
            new Mistake("4: retries a cas of an old value", "tests/bench/run/nodes/4-reads-once.java"));

    private LoopComparison() {}

    /** Prints the medians of {@code runs} rounds. Each check starts {@code judge} in a new JVM, and explains its failure. */
    public static void print(Class<?> judge, int runs, PrintWriter out) throws IOException, InterruptedException {
        var table = new LiveTable(out, "%-36s %9s %9s %9s %9s");
        table.print("check, median of " + runs, "wall (s)", "ratio", "CPU (s)", "ratio");
        Map<Mistake, List<CommandCost>> costs = new LinkedHashMap<>();
        for (int run = 0; run < runs; run++) {
            for (Mistake mistake : MISTAKES) {
                costs.computeIfAbsent(mistake, _ -> new ArrayList<>()).add(check(judge, mistake));
            }
        }
        double starterWall =
                Samples.of(costs.get(STARTER), CommandCost::seconds).median();
        double starterCpu =
                Samples.of(costs.get(STARTER), CommandCost::cpuSeconds).median();
        costs.forEach((mistake, samples) -> {
            double wall = Samples.of(samples, CommandCost::seconds).median();
            double cpu = Samples.of(samples, CommandCost::cpuSeconds).median();
            table.print(
                    mistake.name(),
                    number("%.1f", wall),
                    number("%.2f", wall / starterWall),
                    number("%.1f", cpu),
                    number("%.2f", cpu / starterCpu));
        });
    }

    private static CommandCost check(Class<?> judge, Mistake mistake) throws IOException, InterruptedException {
        var command = new ArrayList<>(JvmCommand.likeThisOne(judge, List.of()));
        command.addAll(
                List.of("check", Repository.root().resolve(mistake.file()).toString()));
        return CommandCost.of(
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT), ExitCodes.FAIL);
    }
}
