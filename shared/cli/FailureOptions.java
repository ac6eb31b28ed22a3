package cli;

import bench.check.CheckResult;
import bench.check.Explanations;
import bench.debug.DebugSession;
import bench.regression.TestFile;
import bench.report.Table;
import bench.run.Failure;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import workshop.play.Session;

/** The options of {@code check} that do more with a failure than explain it. */
final class FailureOptions {
    private static final String SAVE_TEST = "--save-test";
    private static final String PLAY = "--play";
    private static final String DEBUG = "--debug";
    private static final String DEBUG_PORT = "--debug-port";

    private static final int DEFAULT_PORT = 5005;
    private static final int MAX_PORT = 65_535;

    @Option(
            names = SAVE_TEST,
            paramLabel = "OUT",
            description = "Save a failure as a JUnit test in this new .java file.")
    private Path testPath;

    @Option(names = DEBUG, description = "After a failure, wait for a debugger to attach, and replay the failing run.")
    private boolean debug;

    @Option(
            names = DEBUG_PORT,
            paramLabel = "PORT",
            description = "The port on which --debug waits. 0 picks a free one. Default: " + DEFAULT_PORT + ".")
    private Integer port;

    @Option(
            names = PLAY,
            description = "After a failure, open the failing run in the browser, where you can change it by hand.")
    private boolean play;

    private Optional<TestFile> testFile = Optional.empty();

    /** Checks, before anything is compiled, that the run will be one that can be replayed. */
    void requireSimulation(boolean usesProcesses) {
        if (port != null && !debug) {
            throw new UserError(DEBUG_PORT + " sets the port of " + DEBUG + ". Add " + DEBUG + ".");
        }
        if (usesProcesses && isAsked()) {
            throw new UserError(askedOption()
                    + " replays a run exactly, so it works only in the simulator. Remove --processes and --bin.");
        }
    }

    /** Returns one of these options that was given, all of which need the simulator. */
    Optional<String> simulatorOption() {
        return isAsked() ? Optional.of(askedOption()) : Optional.empty();
    }

    private boolean isAsked() {
        return debug || play || testPath != null;
    }

    private String askedOption() {
        if (play) {
            return PLAY;
        }
        return debug ? DEBUG : SAVE_TEST;
    }

    /** Checks, before anything runs, that the options can be carried out. */
    void prepare(int targetCount) {
        if (isAsked() && targetCount != 1) {
            throw new UserError(askedOption() + " is for a single failure. Name one stage or file.");
        }
        testFile = Optional.ofNullable(testPath).map(TestFile::new);
        if (debug) {
            UserError.unlessBetween(DEBUG_PORT, port(), 0, MAX_PORT);
            DebugSession.requireFree(port());
        }
    }

    private int port() {
        return port != null ? port : DEFAULT_PORT;
    }

    /** Carries out the options once the node has been judged and explained. */
    void finish(CheckResult result, Table table) throws SourceProblem {
        testFile.ifPresent(file -> table.print(saveTest(file, result)));
        if (debug) {
            debug(result, table);
        }
        if (play) {
            play(result, table).ifPresent(obstacle -> table.print(List.of("    nothing to play, because " + obstacle)));
        }
    }

    /** Returns only if the failure cannot be played, with the reason. */
    private Optional<String> play(CheckResult result, Table table) {
        Optional<Failure> failure = Explanations.shrunkFailure(result);
        Optional<String> obstacle = obstacle(result);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        if (failure.get().trial().schedule().isPresent()) {
            return Optional.of("a search orders the messages without giving them times. Use --report to see the run.");
        }
        try {
            PlayCommand.serve(Session.of(result), 0, true, line -> table.print(List.of(line)));
            return Optional.empty();
        } catch (UserError e) {
            return Optional.of(e.getMessage());
        }
    }

    private List<String> saveTest(TestFile file, CheckResult result) {
        Optional<String> obstacle = obstacle(result).or(() -> file.save(result));
        if (obstacle.isPresent()) {
            return List.of("    no test was saved, because " + obstacle.get());
        }
        return List.of("Saved the failure as a test. To run it: " + TestFile.command(Repository.launcher(), testPath));
    }

    private static Optional<String> obstacle(CheckResult result) {
        return result.smallestFailure().map(TestFile::obstacle).orElse(Optional.of("no run failed"));
    }

    private void debug(CheckResult result, Table table) throws SourceProblem {
        Optional<Failure> failure = Explanations.shrunkFailure(result);
        Optional<String> obstacle = obstacle(result);
        if (obstacle.isPresent()) {
            table.print(List.of("    nothing to debug, because " + obstacle.get()));
            return;
        }
        if (result.explanation().isEmpty()) {
            table.print(List.of("    the failing run was not shrunk, so all of it is replayed", ""));
        }
        NodeSource source = result.request().subject().simulator().orElseThrow().source();
        new DebugSession(port(), line -> table.print(List.of(line))).replay(source, failure.get());
    }
}
