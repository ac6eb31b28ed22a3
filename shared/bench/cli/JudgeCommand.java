package bench.cli;

import bench.check.Target;
import bench.edn.EdnHistory;
import bench.history.BadHistory;
import bench.report.Details;
import bench.report.JudgedHistory;
import bench.run.Arguments;
import bench.run.Judge;
import bench.run.Limits;
import bench.run.Trial;
import bench.support.Spelling;
import bench.support.UserError;
import bench.workload.Workload;
import bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Judges a history that somebody else recorded. */
@Command(
        name = "judge",
        description = "Judges a history recorded by Maelstrom, or by a Jepsen test with the same operations.",
        exitCodeListHeading = Bench.EXIT_CODES,
        exitCodeList = {
            "0:the history passes every check that Maelstrom makes",
            "1:the history has an anomaly",
            "2:the history is vacuous: it is inconclusive, for example because nothing was read",
            Bench.USAGE_TEXT,
            "66:the file is unreadable, or is not a history of this workload",
            Bench.IO_ERROR_TEXT
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpAutoWidth = true)
final class JudgeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "WORKLOAD",
            description = "Maelstrom's name for the workload, such as broadcast.")
    private String workload;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The history, such as Maelstrom's store/latest/history.edn. It may be gzipped.")
    private Path file;

    @Option(names = "--json", paramLabel = "OUT", description = "Write the result to this file as JSON.")
    private Path json;

    @Option(names = "--strict", description = "Treat warnings as failures.")
    private boolean strict;

    @Option(names = "--verbose", description = "Also show which other consistency models the history rules out.")
    private boolean verbose;

    @Mixin
    private Arguments.JudgedBy judgedBy;

    @Override
    public Integer call() {
        var trial = trial();
        var results = new Output("--json", json, List.of(file));
        var result = judge(Workloads.named(workload), trial);
        result.print(spec.commandLine().getOut(), new Details(trial.options().consistencyModels(), verbose));
        results.write(Output.json(result));
        return switch (result.verdict()) {
            case "pass" -> Bench.PASS;
            case "vacuous" -> Bench.VACUOUS;
            default -> Bench.FAIL;
        };
    }

    /** What one node's clients see says nothing of other nodes: so there is one where nobody says how many. */
    private Trial trial() {
        var known = Workloads.names();
        if (!known.contains(workload))
            throw new UserError("there is no WORKLOAD \"" + workload + "\"."
                    + Spelling.hint(workload, known)
                    + " The workloads are " + String.join(", ", known));
        var given = Arguments.givenIn(spec.commandLine().getParseResult());
        var words = new ArrayList<>(List.of("--workload", workload));
        words.addAll(given);
        try {
            var options = Arguments.parse("--node-count 1", words);
            Workloads.named(workload).checker(options); // there may be no such consistency model
            var trial = new Trial(options, Limits.NONE);
            Target.requireMeaning(given, List.of(trial));
            return strict ? trial.strict() : trial;
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    private <A> JudgedHistory judge(Workload<A> workload, Trial trial) {
        long beganNanos = System.nanoTime();
        var recorded = read(workload);
        try {
            var opinion = Judge.judge(recorded.history(), workload, trial);
            boolean isOfTransactions = opinion.findings().phenomena() != null;
            if (isOfTransactions && !spec.commandLine().getParseResult().hasMatchedOption("--node-count"))
                opinion = opinion.remarking("add --node-count to also check that nodes see each other's writes");
            double wallSeconds = (System.nanoTime() - beganNanos) / 1e9;
            return JudgedHistory.of(workload.name(), file.toString(), recorded.history(), opinion, wallSeconds);
        } catch (BadHistory e) {
            throw UserError.ofInput(file + ": " + recorded.located(e).getMessage());
        }
    }

    private <A> EdnHistory<A> read(Workload<A> workload) {
        if (Files.isDirectory(file)) throw UserError.ofInput(file + " is a folder; name the history.edn in it");
        try (var bytes = Files.newInputStream(file)) {
            return EdnHistory.read(bytes, workload.notation());
        } catch (BadHistory e) {
            throw UserError.ofInput(file + ": " + e.getMessage());
        } catch (NoSuchFileException e) {
            throw UserError.ofInput("there is no file " + file);
        } catch (AccessDeniedException e) {
            throw UserError.ofInput(file + " cannot be read: permission denied");
        } catch (IOException e) {
            throw UserError.ofInput(file + " cannot be read: " + e.getMessage());
        }
    }
}
