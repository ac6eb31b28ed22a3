package bench.cli;

import bench.check.DecisiveRun;
import bench.check.NodeCheck;
import bench.debug.DebugSession;
import bench.explain.Investigation.Found;
import bench.report.Table;
import bench.run.Failure;
import bench.run.Simulation;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code check} that do more with a failure than explain it. */
final class FailureOptions {
    private static final String DEBUG = "--debug";
    private static final String DEBUG_PORT = "--debug-port";
    private static final int DEFAULT_PORT = 5005;
    private static final int MAX_PORT = 65_535;

    @Option(
            names = DEBUG,
            description = "After shrinking a failure, wait for a debugger on this machine, and replay the shrunk run.")
    private boolean debug;

    @Option(
            names = DEBUG_PORT,
            paramLabel = "PORT",
            description = "The port on which --debug waits. 0 picks a free one. Default: " + DEFAULT_PORT + ".")
    private Integer port;

    private Optional<DecisiveRun> decisiveRun = Optional.empty();

    /** Checks, before anything is compiled, that the run will be one that can be replayed. */
    void requireSimulation(boolean usesProcesses) {
        if (port != null && !debug) {
            throw new UserError(DEBUG_PORT + " sets the port of " + DEBUG + ". Add " + DEBUG + ".");
        }
        if (usesProcesses && debug) {
            throw new UserError(
                    DEBUG + " replays a run exactly, so it works only in the simulator. Remove --processes and --bin.");
        }
    }

    /** Checks, before anything runs, that the options can be carried out. */
    void prepare(int targetCount) {
        if (debug && targetCount != 1) {
            throw new UserError(DEBUG + " is for a single failure. Name one stage or file.");
        }
        if (debug) {
            UserError.unlessBetween(DEBUG_PORT, port(), 0, MAX_PORT);
            DebugSession.requireFree(port());
        }
    }

    private int port() {
        return port != null ? port : DEFAULT_PORT;
    }

    /** Chooses the run to use unless the check goes on to shrink one. */
    void choose(DecisiveRun run) {
        if (debug) {
            decisiveRun = Optional.of(run);
        }
    }

    /** Carries out the options once {@code job} has been judged and explained. */
    void finish(NodeCheck job, Table table) throws SourceProblem {
        if (!debug) {
            return;
        }
        Optional<Failure> failure = job.explained().map(Found::failure).or(this::unshrunkFailure);
        Optional<String> obstacle = failure.isEmpty() ? Optional.of("no run failed") : obstacle(failure.get());
        if (obstacle.isPresent()) {
            table.print(List.of("    nothing to debug, because " + obstacle.get()));
            return;
        }
        if (job.explained().isEmpty()) {
            table.print(List.of("    the failing run was not shrunk, so all of it is replayed", ""));
        }
        NodeSource source = job.simulated().orElseThrow().source();
        new DebugSession(port(), line -> table.print(List.of(line))).replay(source, failure.get());
    }

    private Optional<Failure> unshrunkFailure() {
        return decisiveRun
                .filter(run -> run.outcome().verdict() == Verdict.FAIL)
                .map(run -> new Failure(run.trial(), run.outcome()));
    }

    private static Optional<String> obstacle(Failure failure) {
        if (failure.outcome().failsFor(Simulation.NOT_DETERMINISTIC)) {
            return Optional.of("the node is not deterministic, so its failure cannot be replayed");
        }
        if (Simulation.isOfTheSource(failure.outcome().gravest())) {
            return Optional.of("the problem is in the source file, not in a particular run");
        }
        return Optional.empty();
    }
}
