package broker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.process.Children;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One broker of a {@link LocalCluster}, across its restarts. {@link Children} kills it when this JVM ends in any way,
 * even while the broker is paused.
 */
public final class BrokerProcess {
    private static final int LOG_TAIL_BYTES = 4096;
    private static final int REFUSAL_EXIT_CODE = 1;
    private static final int SIGNAL_EXIT_CODES = 128; // plus the number of the signal

    private final String id;
    private final Ports ports;
    private final BrokerProgram program;
    private final Path dataDirectory;
    private final Path log;
    private final BrokerClient client;
    private Process process; // null before the first start, and after a kill
    private boolean isPaused;
    private long logStart; // where the output of the current incarnation begins
    private String allowedRefusal; // null if every exit is a failure

    BrokerProcess(String id, Ports ports, BrokerProgram program, Path clusterDirectory) {
        this.id = id;
        this.ports = ports;
        this.program = program;
        this.dataDirectory = clusterDirectory.resolve(id);
        this.log = clusterDirectory.resolve(id + ".log");
        this.client = new BrokerClient(URI.create("http://" + Ports.LOOPBACK + ":" + ports.http()));
    }

    public String id() {
        return id;
    }

    public Ports ports() {
        return ports;
    }

    public Path dataDirectory() {
        return dataDirectory;
    }

    /** Whether the data directory belongs to a cluster, from this start or an earlier one. */
    boolean hasData() {
        return Files.exists(dataDirectory.resolve("broker.json"))
                || (Files.exists(dataDirectory.resolve("groups")) && !Files.exists(dataDirectory.resolve("joining")));
    }

    /** The file to which every incarnation appends its stdout and stderr. */
    public Path log() {
        return log;
    }

    public BrokerClient client() {
        return client;
    }

    /** The process id of the current incarnation. */
    public synchronized long pid() {
        if (process == null) {
            throw new IllegalStateException(id + " is not running");
        }
        return process.pid();
    }

    void start(List<Ports> seeds) {
        launch(flags(seeds));
    }

    void foundCluster() {
        var flags = flags(List.of());
        flags.addAll(program.foundingFlags());
        launch(flags);
    }

    private synchronized void launch(List<String> flags) {
        if (process != null) {
            throw new IllegalStateException(id + " is already running");
        }
        logStart = log.toFile().length();
        flags.add("--exit-with-stdin");
        var builder = program.builder(flags).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
        try {
            process = Children.start(builder);
        } catch (IOException e) {
            throw new ClusterException(id + " could not be started: " + e.getMessage(), e);
        }
    }

    /** Returns the flags that give the broker its identity. */
    List<String> flags(List<Ports> seeds) {
        var flags = new ArrayList<String>();
        flags.add("--node-id=" + id);
        flags.add("--port=" + ports.http());
        flags.add("--cluster-port=" + ports.cluster());
        if (ports.kafka() != Ports.OFF) {
            flags.add("--kafka-port=" + ports.kafka());
        }
        flags.add("--data-dir=" + dataDirectory);
        if (!seeds.isEmpty()) {
            var addresses = seeds.stream().map(seed -> Ports.LOOPBACK + ":" + seed.cluster());
            flags.add("--seeds=" + String.join(",", addresses.toList()));
        }
        return flags;
    }

    /** Sends SIGKILL, and waits until the process is gone. Does nothing if the broker was already killed. */
    public synchronized void kill() {
        killTogether(List.of(this));
    }

    /** Sends SIGKILL to all the brokers, and only then waits until they are gone. */
    static void killTogether(List<BrokerProcess> brokers) {
        var processes = new ArrayList<Process>();
        brokers.forEach(broker -> broker.endIncarnation().ifPresent(processes::add));
        if (!processes.isEmpty()) {
            Children.kill(processes);
        }
    }

    private synchronized Optional<Process> endIncarnation() {
        var ending = Optional.ofNullable(process);
        process = null;
        isPaused = false;
        allowedRefusal = null;
        return ending;
    }

    /** Until the next kill, the broker may exit with code 1 and a line that starts with {@code message}. */
    public synchronized void allowRefusal(String message) {
        allowedRefusal = message;
    }

    /** Whether the broker has exited in the way that {@link #allowRefusal} permits. */
    synchronized boolean hasRefused() {
        return allowedRefusal != null
                && process != null
                && !process.isAlive()
                && process.exitValue() == REFUSAL_EXIT_CODE
                && lastLogLine().startsWith(allowedRefusal);
    }

    /** Sends SIGSTOP. The broker's sockets stay open, as in a long garbage collection. */
    public synchronized void pause() {
        signal("STOP");
        isPaused = true;
    }

    /** Sends SIGCONT. */
    public synchronized void resume() {
        signal("CONT");
        isPaused = false;
    }

    /** Java can send only SIGTERM and SIGKILL, so the shell sends the others. */
    private void signal(String name) {
        var kill = new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + pid()).redirectError(Redirect.DISCARD);
        if (!process.isAlive() || BrokerProgram.exitCodeOf(kill) != 0) {
            throw new ClusterException(unexpectedExit().orElse("could not send SIG" + name + " to " + id));
        }
    }

    public synchronized boolean isKilled() {
        return process == null;
    }

    public synchronized boolean isPaused() {
        return isPaused;
    }

    /** Describes the broker's exit, unless {@link #kill} caused it or {@link #allowRefusal} permits it. */
    public synchronized Optional<String> unexpectedExit() {
        if (process == null || process.isAlive() || hasRefused()) {
            return Optional.empty();
        }
        int code = process.exitValue();
        if (code > SIGNAL_EXIT_CODES) {
            return Optional.of(id + " was stopped by signal " + (code - SIGNAL_EXIT_CODES));
        }
        return Optional.of(id + " exited with code " + code + ": " + lastLogLine());
    }

    /** Prefers the error message, because other threads can still log while the broker exits. */
    private String lastLogLine() {
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(logStart, Files.size(log) - LOG_TAIL_BYTES));
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0))) // not a stack frame
                    .reduce((earlier, later) -> earlier.startsWith("error: ") ? earlier : later)
                    .orElse("its log is empty");
        } catch (IOException e) {
            return "its log cannot be read";
        }
    }
}
