package cli;

import bench.check.Target;
import bench.process.Children;
import bench.support.ExitCodes;
import bench.support.Shell;
import bench.support.UserError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import network.ClusterDirectory;
import network.ClusterOptions;
import network.NodeProcess;

/**
 * Runs the processes of a node's cluster on this machine, shows what they announce, and restarts each one that exits,
 * until its second fatal error.
 */
final class NodeCluster {
    /** Long enough to watch the others carry on alone. */
    private static final Duration RESTART_DELAY = Duration.ofSeconds(3);

    /** One restart can cure a disk that was full. After that, more would only repeat the message. */
    private static final int MAX_FATAL_ERRORS = 2;

    private final NodeProgram program;
    private final ClusterOptions options;
    private final Path directory;
    private final PrintWriter out;
    private final Map<String, Integer> fatalErrors = new ConcurrentHashMap<>();

    /** The line in which a node has listed its clients' requests. */
    private volatile String requests;

    NodeCluster(NodeProgram program, ClusterOptions options, PrintWriter out) {
        this.program = program;
        this.options = options;
        this.directory = options.directory(program.name());
        this.out = new PrintWriter(out, true);
    }

    /** Returns only by throwing. Ctrl-C ends this JVM, and {@link Children} then ends the processes. */
    void run(Target target) throws IOException {
        ClusterDirectory.claim(program.name(), options);
        Files.createDirectories(directory.resolve("logs"));
        out.println("Starting " + program.name() + ". Its data and logs are in " + directory + ".");
        var processes = new LinkedHashMap<String, Process>();
        try {
            for (String id : names()) {
                processes.put(id, start(id));
            }
            var firstLines = new HashMap<String, List<String>>();
            for (var process : processes.entrySet()) {
                firstLines.put(process.getKey(), awaitReady(process.getKey(), process.getValue()));
            }
            out.println();
            processes.forEach(
                    (id, process) -> out.printf("  %-5s  %-22s  pid %s%n", id, options.location(id), process.pid()));
            introduce(target, processes.firstEntry().getKey());
            try (var supervisors = Executors.newThreadPerTaskExecutor(
                    Thread.ofPlatform().daemon().factory())) {
                processes.forEach(
                        (id, process) -> supervisors.execute(() -> keepRunning(id, process, firstLines.get(id))));
            }
            Children.requireToLive();
            throw new UserError("All processes have stopped.", ExitCodes.FAIL);
        } finally {
            Children.kill(List.copyOf(processes.values()));
        }
    }

    private List<String> names() {
        return options.id()
                .map(List::of)
                .orElseGet(() -> options.processes().stream()
                        .map(process -> ClusterDirectory.currentName(directory, process))
                        .toList());
    }

    private Process start(String id) throws IOException {
        var command = new ArrayList<>(program.command());
        command.addAll(options.arguments(program.name(), id));
        return Children.start(new ProcessBuilder(command).redirectError(Redirect.appendTo(log(id).toFile())));
    }

    private Path log(String id) {
        return directory.resolve("logs").resolve(id + ".log");
    }

    /** Returns the lines that the process has printed until then. If it exits instead, they say why. */
    private List<String> awaitReady(String id, Process process) throws IOException {
        var lines = new ArrayList<String>();
        BufferedReader output = process.inputReader();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(id + NodeProcess.READY)) {
                return lines;
            }
            if (line.startsWith(NodeProcess.REQUESTS)) {
                requests = line;
            } else {
                lines.add(line);
                countIfFatal(id, line);
            }
        }
        Children.requireToLive();
        if (lines.isEmpty()) {
            throw new UserError(id + " exited while it started. See " + log(id) + ".", ExitCodes.FAIL);
        }
        throw new UserError(id + " cannot start: " + String.join("\n", lines), ExitCodes.UNAVAILABLE);
    }

    private void introduce(Target target, String id) {
        if (!id.equals(ClusterOptions.STORE)) {
            out.printf("%n%s%n", requests);
            NodeProgram.examples(target).stream()
                    .filter(body -> !body.contains("topology")) // That example fits only two nodes.
                    .forEach(body -> out.println("  curl " + options.location(id) + " -d " + Shell.quoted(body)));
            out.println("If a type is missing, list all that clients may send with --requests.");
            out.println("A GET shows a node's role, and the peers that it reaches.");
        }
        out.println();
        out.println(
                program.places().isEmpty()
                        ? "This node has only its memory, so it loses all data when its process ends."
                        : "When its process ends, this node loses its memory, and keeps what it has stored "
                                + String.join(" and ", program.places()) + ".");
        out.println("A process that you kill restarts. Ctrl-C stops them all.");
    }

    private void keepRunning(String id, Process first, List<String> firstLines) {
        firstLines.forEach(line -> show(id, line));
        for (var running = Optional.of(first); running.isPresent(); running = restart(id)) {
            Process process = running.get();
            try {
                process.inputReader().lines().forEach(line -> {
                    show(id, line);
                    countIfFatal(id, line);
                });
            } catch (UncheckedIOException _) {
                // The process has been killed.
            }
            int exitCode = process.onExit().join().exitValue();
            Children.requireToLive();
            Children.kill(List.of(process));
            String next = mayRestart(id) ? " It restarts in " + RESTART_DELAY.toSeconds() + " s." : "";
            out.println(id + " exited with code " + exitCode + "." + next);
        }
        out.println(id + " stays stopped after its second fatal error. See " + log(id)
                + ". Once you have removed the cause, run this command again with --id " + id + ".");
    }

    private void countIfFatal(String id, String line) {
        if (line.startsWith(NodeProcess.FATAL)) {
            fatalErrors.merge(id, 1, Integer::sum);
        }
    }

    private boolean mayRestart(String id) {
        return fatalErrors.getOrDefault(id, 0) < MAX_FATAL_ERRORS;
    }

    private void show(String id, String line) {
        out.println(id + ": " + line);
    }

    /** Keeps trying, and reports each new reason for a failure. */
    private Optional<Process> restart(String id) {
        String lastReason = "";
        while (mayRestart(id)) {
            var started = new ArrayList<Process>();
            try {
                Thread.sleep(RESTART_DELAY);
                Process process = start(id);
                started.add(process);
                awaitReady(id, process).forEach(line -> show(id, line));
                out.println(id + " has restarted: pid " + process.pid());
                return Optional.of(process);
            } catch (IOException | UserError | InterruptedException e) {
                Children.requireToLive();
                Children.kill(started);
                if (!lastReason.equals(e.getMessage())) {
                    out.println(e.getMessage());
                }
                lastReason = String.valueOf(e.getMessage());
            }
        }
        return Optional.empty();
    }
}
