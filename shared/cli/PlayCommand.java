package cli;

import bench.check.Target;
import bench.run.Arguments;
import bench.run.Trial;
import bench.support.Browser;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import workshop.ExerciseSource;
import workshop.RaftPackage;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.play.PlayServer;
import workshop.play.ServiceFiles;
import workshop.play.Session;

/** Serves the page on which a user breaks a simulated cluster by hand. */
@Command(
        name = "play",
        description = "Opens a simulated cluster in your browser, where you send the requests and cause the faults.",
        footer = {"", "To start from a failure that the judge finds, add --play to a check."},
        exitCodeList = {Bench.USAGE_TEXT, "69:the server cannot start"},
        sortOptions = false)
final class PlayCommand extends Verb {
    /** This leaves the user time to act while a message is on its way. */
    private static final int DEFAULT_LATENCY_MILLIS = 10;

    /** A node's second client is free while its first waits, and the suggested requests stay on the same keys. */
    private static final List<String> CLIENT_OPTIONS = List.of("--concurrency", "2n", "--max-writes-per-key", "10000");

    private static final int MAX_PORT = 65_535;

    @Parameters(
            arity = "1..2",
            paramLabel = "STAGE|FILE",
            description = "A stage's solution (3c), a .java file, one of the course's designs (3d-tree4), or a"
                    + " version that you kept. To choose a file's stage, put the stage first.")
    private List<String> words;

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "The workload, for a file that belongs to no stage.")
    private String workload;

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "Number of nodes, at most " + Session.MAX_NODES + ". Default: the stage's, or 3.")
    private Integer nodeCount;

    @Option(
            names = "--latency",
            paramLabel = "MS",
            description = "Latency between servers. Default: the stage's, or " + DEFAULT_LATENCY_MILLIS + ".")
    private Integer latencyMillis;

    @Option(names = "--seed", paramLabel = "K", description = "Decides timeouts and the order of messages. Default: 1.")
    private Long seed = 1L;

    @Option(names = "--port", paramLabel = "PORT", description = "The port on 127.0.0.1. Default: any free one.")
    private int port;

    @Option(names = "--no-open", description = "Only print the page's address.")
    private boolean noOpen;

    @Override
    public Integer call() {
        UserError.unlessBetween("--port", port, 0, MAX_PORT);
        if (nodeCount != null) {
            UserError.unlessBetween("--node-count", nodeCount, 1, Session.MAX_NODES);
        }
        var given = new ArrayList<>(CLIENT_OPTIONS);
        if (workload != null) {
            given.addAll(List.of("--workload", workload));
        }
        List<Target> targets = NodeNames.here().targets(words);
        Target target = targets.getLast();
        if (targets.size() > 1) {
            throw new UserError("play shows one cluster. Name one stage, such as 8b, or one file.");
        }
        if (nodeCount != null || target.stage().isEmpty()) {
            given.addAll(List.of("--node-count", String.valueOf(nodeCount == null ? 3 : nodeCount)));
        }
        boolean isService = target.stage().isEmpty() && workload == null;
        if (isService && !ServiceFiles.isService(target.file())) {
            throw new UserError(target.file() + " has no class that extends raft.Service, and its name has no stage."
                    + " Name a service's own file, put the stage before the file (play 3c FILE), or add --workload.");
        }
        if (latencyMillis != null
                || isService
                || target.trials(given).getFirst().options().latencyMillis() == 0) {
            given.addAll(List.of(
                    "--latency", String.valueOf(latencyMillis == null ? DEFAULT_LATENCY_MILLIS : latencyMillis)));
        }
        serve(isService ? ofService(target.file(), given) : ofNode(target, given), port, !noOpen, out()::println);
        return ExitCodes.PASS;
    }

    private Session ofService(Path file, List<String> options) {
        var files = new ServiceFiles(RaftPackage.sources(Repository.root()));
        try {
            return Session.ofService(file, files, Arguments.trial("", options), seed);
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    /** With one key per group, requests often meet, and every group has work. */
    private Session ofNode(Target target, List<String> options) {
        Trial trial = target.trials(options).getFirst();
        int keys = Math.max(1, trial.workload().groups(trial.options()).size());
        var given = new ArrayList<>(options);
        given.addAll(List.of("--key-count", String.valueOf(keys)));
        return Session.of(target.file(), target.trials(given).getFirst(), seed);
    }

    /** Whether the file is the starter of a find-the-bug exercise, in the course or in a workspace. */
    static boolean isBugHunt(Path file) {
        return Catalog.read(Repository.root()).all().stream()
                .filter(Exercise::isFindTheBug)
                .anyMatch(exercise -> file.endsWith(exercise.starter().getFileName())
                        || file.endsWith(ExerciseSource.className(exercise) + ".java"));
    }

    /** Serves until the process ends or the thread is interrupted. */
    static void serve(Session session, int port, boolean opensBrowser, Consumer<String> out) {
        if (isBugHunt(session.file())) {
            session.markAsBugHunt();
        }
        try (var server = new PlayServer(session, port)) {
            out.accept(server.url());
            out.accept("The cluster is at that address until you press Ctrl-C. Saving the source reloads it.");
            if (opensBrowser) {
                Browser.open(server.url()).ifPresent(problem -> out.accept("Open it yourself: " + problem + "."));
            }
            Thread.currentThread().join();
        } catch (BindException e) {
            throw new UserError(
                    "cannot listen on port " + port + ": " + e.getMessage()
                            + ". Choose another --port, or leave it out.",
                    ExitCodes.UNAVAILABLE);
        } catch (IOException e) {
            throw new UserError("play cannot start: " + UserError.reason(e), ExitCodes.UNAVAILABLE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
