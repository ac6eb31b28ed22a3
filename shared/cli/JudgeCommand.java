package cli;

import bench.check.Target;
import bench.edn.HistoryReader.Recording;
import bench.history.BadHistory;
import bench.report.Details;
import bench.report.Excerpt;
import bench.report.JudgedHistory;
import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Opinion;
import bench.run.Opinions;
import bench.run.Trial;
import bench.run.Verdict;
import bench.support.Spelling;
import bench.support.UserError;
import bench.workload.JepsenModel;
import bench.workload.Workload;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges a history that somebody else recorded. */
@Command(
        name = "judge",
        description = "Judges a history, the requests and replies that Maelstrom or a Jepsen test has recorded.",
        exitCodeList = {
            "0:the history passes",
            "1:the history has an anomaly",
            "2:the history is vacuous: it proves nothing, for example because no operation succeeded",
            Bench.USAGE_TEXT,
            "66:the file is unreadable, or is not a history of this workload",
            Bench.IO_ERROR_TEXT
        },
        sortOptions = false)
final class JudgeCommand extends Verb {
    @Parameters(
            index = "0",
            paramLabel = "WORKLOAD",
            description = "The kind of requests: a workload of Maelstrom, such as broadcast, or one of"
                    + " cas-register, counter, list-append, rw-register, set and set-full.")
    private String workload;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description =
                    "The history in EDN or JSON, possibly gzipped; a results folder such as store/latest; or - for"
                            + " standard input.")
    private Path file;

    @Option(names = "--json", paramLabel = "OUT", description = "Write the result to this file as JSON.")
    private Path json;

    @Mixin
    private StrictnessOptions strictness;

    @Option(names = "--verbose", description = "Also show which other consistency models the history rules out.")
    private boolean verbose;

    @Mixin
    private Arguments.JudgedBy judgedBy;

    @Override
    public Integer call() {
        var model = JepsenModel.find(workload);
        var trial = trial(model);
        var source = HistorySource.find(file, trial.options().workload());
        var results = new Output("--json", json, List.of(source.file()));
        JudgedHistory result;
        try {
            result = model.isPresent() ? judge(source, model.get(), trial) : judge(source, trial.workload(), trial);
        } catch (BadHistory e) {
            var position = e.op() == null ? "" : e.op().position() + ": ";
            throw UserError.ofInput(source.name() + ": " + position + Excerpt.line(e.getMessage()));
        }
        result.print(out(), new Details(trial.options().consistencyModels(), verbose));
        results.write(Output.json(result));
        return exitCode(Verdict.named(result.verdict()));
    }

    /** What one node's clients see says nothing of other nodes: so there is one where nobody says how many. */
    private Trial trial(Optional<JepsenModel<?>> model) {
        var known = Stream.concat(Workloads.names().stream(), JepsenModel.names().stream())
                .toList();
        if (!known.contains(workload))
            throw new UserError("there is no WORKLOAD \"" + workload + "\"."
                    + Spelling.hint(workload, known)
                    + " The workloads are " + String.join(", ", Workloads.names())
                    + ". The models are " + String.join(", ", JepsenModel.names()));
        var name = model.map(found -> found.workload().name()).orElse(workload);
        var given = givenOptions();
        if (model.isPresent() && given.contains("--availability")) {
            throw new UserError("--availability is not part of the model " + workload + ". To check it, judge the"
                    + " history as the workload " + name + ".");
        }
        var words = new ArrayList<>(List.of("--workload", name));
        words.addAll(given);
        try {
            var options = Arguments.parse("--node-count 1", words);
            Workloads.named(name).checker(options); // there may be no such consistency model
            var trial = new Trial(options, Limits.NONE);
            Target.requireMeaning(given, List.of(trial));
            return trial.with(strictness.level());
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    private <A> JudgedHistory judge(HistorySource source, Workload<A> workload, Trial trial) {
        long beganNanos = System.nanoTime();
        var recording = source.read(workload.notation());
        var opinion = Opinions.ofFile(recording.history(), workload, trial);
        boolean isOfTransactions = opinion.findings().phenomena() != null;
        if (isOfTransactions && !spec.commandLine().getParseResult().hasMatchedOption("--node-count"))
            opinion = opinion.remarking("add --node-count to also check that nodes see each other's writes");
        return result(source, recording, opinion, beganNanos);
    }

    private <A> JudgedHistory judge(HistorySource source, JepsenModel<A> model, Trial trial) {
        long beganNanos = System.nanoTime();
        var recording = source.read(model.workload().notation());
        return result(source, recording, Opinions.of(recording.history(), model, trial), beganNanos);
    }

    private JudgedHistory result(HistorySource source, Recording<?> recording, Opinion opinion, long beganNanos) {
        var remarked = opinion;
        for (var assumption : recording.assumptions()) {
            remarked = remarked.remarking(assumption);
        }
        double wallSeconds = (System.nanoTime() - beganNanos) / 1e9;
        return JudgedHistory.of(workload, source.name(), recording.history(), remarked, wallSeconds);
    }
}
