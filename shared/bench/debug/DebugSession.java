package bench.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.process.Children;
import bench.process.JvmCommand;
import bench.run.Failure;
import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Shell;
import bench.support.UserError;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Replays a failed run under a debugger. The replay has a JVM of its own, so no breakpoint can fire in the hundreds of
 * runs that found and shrank the failure.
 */
public final class DebugSession {
    /** A debugger can run any code in the JVM, so it must not be reachable from other machines. */
    private static final String LOOPBACK = "127.0.0.1";

    /** The JDK's debug agent prints this, followed by the port, whenever it waits for a debugger. */
    private static final String LISTENING = "Listening for transport dt_socket at address: ";

    private final int port;
    private final Consumer<String> out;

    /**
     * @param port 0 for any free port
     * @param out receives the lines to show
     */
    public DebugSession(int port, Consumer<String> out) {
        this.port = port;
        this.out = out;
    }

    /** @throws UserError if a debugger could not connect on this port */
    public static void requireFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(LOOPBACK, port));
        } catch (IOException e) {
            throw new UserError(
                    "cannot wait for a debugger on port " + port + ": " + e.getMessage()
                            + ". Choose another with --debug-port, or use --debug-port 0 for any free port.",
                    ExitCodes.UNAVAILABLE);
        }
    }

    /** Waits for a debugger, and returns when the replay has ended. */
    public void replay(NodeSource source, Failure failure) throws SourceProblem {
        requireFree(port);
        var request = new ReplayJvm.Request(
                source.file().toString(), source.text(), Compilation.of(source), failure.trial(), failure.seed());
        String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=" + LOOPBACK + ":" + port;
        var command = new ProcessBuilder(JvmCommand.likeThisOne(ReplayJvm.class, List.of(agent)));
        try {
            supervise(Children.start(command.redirectErrorStream(true)), source, request);
        } catch (IOException e) {
            Children.requireToLive();
            throw new UserError("the JVM for the debugger failed: " + e.getMessage(), ExitCodes.UNAVAILABLE);
        }
    }

    private void supervise(Process jvm, NodeSource source, ReplayJvm.Request request) throws IOException {
        try (BufferedReader output = jvm.inputReader(UTF_8)) {
            printInstructions(awaitPort(output), source);
            RecordStreams.write(request, jvm.getOutputStream());
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (!line.startsWith(LISTENING)) {
                    out.accept(line);
                }
            }
            if (jvm.onExit().join().exitValue() != 0 && !Children.areEnding()) {
                out.accept("The replay was stopped before its end.");
            }
        } finally {
            Children.kill(List.of(jvm));
        }
    }

    private static int awaitPort(BufferedReader output) throws IOException {
        var complaints = new ArrayList<String>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LISTENING)) {
                return Integer.parseInt(line.substring(LISTENING.length()).strip());
            }
            complaints.add(line);
        }
        throw new IOException(String.join("\n", complaints));
    }

    private void printInstructions(int boundPort, NodeSource source) {
        String address = LOOPBACK + ":" + boundPort;
        String folder = source.file().toAbsolutePath().normalize().getParent().toString();
        """
        Waiting for a debugger on %1$s. Set a breakpoint in %3$s, then attach:
            IntelliJ IDEA  Run > Edit Configurations > + > Remote JVM Debug, port %2$d
            Eclipse        Run > Debug Configurations > Remote Java Application, port %2$d
            VS Code        in launch.json: {"type": "java", "name": "Replay", "request": "attach",
                                            "hostName": "%4$s", "port": %2$d}
            jdb            jdb -connect com.sun.jdi.SocketAttach:hostname=%4$s,port=%2$d -sourcepath %5$s
        Virtual time stands still at a breakpoint, so nothing times out. Ctrl-C quits.
        """.formatted(address, boundPort, source.file().getFileName(), LOOPBACK, Shell.quoted(folder))
                .lines()
                .forEach(out);
    }
}
