package broker.check;

import bench.checker.kafka.KafkaAction;
import bench.edn.EdnHistory;
import bench.explain.graph.Phrases;
import bench.history.Op;
import bench.process.Children;
import bench.run.ExternalRun;
import bench.run.Opinion;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import text.Plural;

/** One seed of {@code check 7}: a new cluster, the workload under faults, and the verdict. */
final class BrokerRun {
    static final String NO_FAULT = "the run ended before any fault was injected; raise --time-limit";

    private final BrokerProgram program;
    private final Clients.Factory clientFactory;
    private final Trial trial;
    private final long seed;
    private final Set<BrokerFault> faults;
    private final FaultLog faultLog = new FaultLog();

    /** @param faults those of {@code --faults}, and empty without that option */
    BrokerRun(BrokerProgram program, Clients.Factory clientFactory, Set<BrokerFault> faults, Trial trial, long seed) {
        this.program = program;
        this.clientFactory = clientFactory;
        this.trial = trial;
        this.seed = seed;
        this.faults = faults;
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
        try (var testbed = new Testbed(folder.resolve("hook"));
                var cluster = startCluster(folder, testbed);
                var clients = clientFactory.connect(cluster)) {
            var replies = new Replies();
            var settings = new Nemesis.Settings(faults, trial.options().nemesisInterval(), seed, clientFactory);
            var nemesis = new Nemesis(cluster, testbed, replies, faultLog, settings);
            var brokers = new BrokersUnderTest(cluster, clients, nemesis, replies);
            brokers.warmUp();
            if (!faults.isEmpty()) {
                testbed.requireTraffic();
                cluster.awaitFullReplication();
            }
            try {
                var ofHistory = withFaults(ExternalRun.run(brokers, trial, seed));
                var outcome = nemesis.lostWrites().map(ofHistory::with).orElse(ofHistory);
                return replies.unexpectedErrors()
                        .map(warning -> outcome.with(trial.isStrict() ? warning.strict() : warning))
                        .orElse(outcome);
            } finally {
                brokers.stopFaults();
            }
        } catch (ClusterException e) {
            return ExternalRun.failedToStart(e.getMessage(), trial, seed);
        }
    }

    private LocalCluster startCluster(Path folder, Testbed testbed) {
        var ports = Ports.forCluster(trial.options().nodeCount());
        return LocalCluster.start(faults.isEmpty() ? program : testbed.attach(program, ports), folder, ports);
    }

    /** Adds a remark that counts the faults, or marks the run as vacuous if there were none. */
    private Outcome withFaults(Outcome outcome) {
        var opinion = outcome.opinion();
        var fired = faultLog.counts().entrySet().stream()
                .map(entry -> Plural.count(entry.getValue(), entry.getKey().noun()))
                .toList();
        if (!fired.isEmpty()) {
            long appends = outcome.history().ops().stream()
                    .filter(op -> op.type() == Op.Type.OK && op.action() instanceof KafkaAction.Send)
                    .count();
            opinion = opinion.remarking(
                    "the brokers acknowledged " + Plural.count(appends, "append") + " during " + Phrases.list(fired));
            if (!faults.isEmpty()) {
                var scenarios = faultLog.scenarios().stream()
                        .distinct()
                        .map(Scenario::toString)
                        .toList();
                opinion = opinion.remarking("the nemesis played " + Phrases.list(scenarios));
            }
        } else if (opinion.vacuous() == null) {
            opinion = new Opinion(opinion.findings(), opinion.anomalies(), NO_FAULT, opinion.remarks());
        }
        return new Outcome(seed, outcome.history(), opinion, outcome.stats(), outcome.log());
    }

    /**
     * Saves the history beside the logs, because a run in real time cannot be repeated exactly.
     *
     * @return an addition to the report if that failed, and otherwise an empty string
     */
    private String saveEvidence(Outcome outcome, Path folder) {
        try (var history = Files.newBufferedWriter(folder.resolve("history.edn"))) {
            EdnHistory.write(outcome.history(), trial.workload().notation(), history);
            Files.write(folder.resolve("nemesis.log"), faultLog.lines());
            return "";
        } catch (IOException e) {
            return " (incomplete: " + UserError.reason(e) + ")";
        }
    }
}
