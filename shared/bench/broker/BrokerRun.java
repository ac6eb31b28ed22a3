package bench.broker;

import bench.checker.kafka.KafkaAction;
import bench.edn.EdnHistory;
import bench.history.Op;
import bench.process.Children;
import bench.run.ExternalRun;
import bench.run.Judge.Opinion;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import bench.support.UserError;
import bench.workload.Workload;
import bench.world.Randomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One seed of {@code check 7}: a new cluster, the workload under faults, and the verdict. */
final class BrokerRun {
    static final String NO_FAULT = "the run ended before any broker was killed or paused; raise --time-limit";

    private final BrokerProgram program;
    private final Workload<?> workload;
    private final Trial trial;
    private final long seed;
    private List<String> nemesisLog = List.of();

    BrokerRun(BrokerProgram program, Workload<?> workload, Trial trial, long seed) {
        this.program = program;
        this.workload = workload;
        this.trial = trial;
        this.seed = seed;
    }

    /** Returns the outcome, or nothing if the judge was interrupted and has killed the brokers itself. */
    Optional<Outcome> run() {
        try (var folder = new RunFolder("check-seed-" + seed)) {
            var outcome = runIn(folder.path());
            if (Children.areEnding()) {
                return Optional.empty();
            }
            if (outcome.verdict() != Verdict.FAIL) {
                return Optional.of(outcome);
            }
            folder.keep();
            var log = List.of("the brokers and the nemesis: " + folder.path() + saveEvidence(outcome, folder.path()));
            return Optional.of(new Outcome(seed, outcome.history(), outcome.opinion(), outcome.stats(), log));
        }
    }

    private Outcome runIn(Path folder) {
        var options = trial.options();
        try (var cluster = LocalCluster.start(program, folder, options.nodeCount())) {
            var replies = new Replies();
            var random = new Randomness(seed).stream("nemesis");
            var nemesis = new Nemesis(cluster, replies, options.nemesisInterval(), random);
            var brokers = new BrokersUnderTest(cluster, nemesis, replies);
            brokers.warmUp();
            try {
                var outcome = withFaults(ExternalRun.run(brokers, workload, trial, seed), nemesis);
                return replies.unexpectedErrors()
                        .map(warning -> outcome.with(trial.isStrict() ? warning.strict() : warning))
                        .orElse(outcome);
            } finally {
                brokers.stopFaults();
                nemesisLog = nemesis.log();
            }
        } catch (ClusterException e) {
            return ExternalRun.failedToStart(e.getMessage(), workload, trial, seed);
        }
    }

    /** Adds a remark that counts the faults, or marks the run as vacuous if there were none. */
    private Outcome withFaults(Outcome outcome, Nemesis nemesis) {
        var opinion = outcome.opinion();
        if (nemesis.kills() + nemesis.pauses() > 0) {
            long appends = outcome.history().ops().stream()
                    .filter(op -> op.type() == Op.Type.OK && op.action() instanceof KafkaAction.Send)
                    .count();
            opinion = opinion.remarking("the brokers acknowledged " + count(appends, "append") + " during "
                    + count(nemesis.kills(), "kill") + " and " + count(nemesis.pauses(), "pause"));
        } else if (opinion.vacuous() == null) {
            opinion = new Opinion(opinion.findings(), opinion.anomalies(), NO_FAULT, opinion.remarks());
        }
        return new Outcome(seed, outcome.history(), opinion, outcome.stats(), outcome.log());
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /**
     * Saves the history beside the logs, because a run in real time cannot be repeated exactly.
     *
     * @return an addition to the report if that failed, and otherwise an empty string
     */
    private String saveEvidence(Outcome outcome, Path folder) {
        try (var history = Files.newBufferedWriter(folder.resolve("history.edn"))) {
            EdnHistory.write(outcome.history(), workload.notation(), history);
            Files.write(folder.resolve("nemesis.log"), nemesisLog);
            return "";
        } catch (IOException e) {
            return " (incomplete: " + UserError.reason(e) + ")";
        }
    }
}
