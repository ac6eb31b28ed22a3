package cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.backend.WireListener;
import bench.report.Excerpt;
import java.io.PrintWriter;
import node.Message;
import picocli.CommandLine.Option;

/** Maelstrom's options that print what processes do while they run. */
final class LogOptions {
    @Option(names = "--log-stderr", description = "With processes: print each line that a node writes to stderr.")
    private boolean logsStderr;

    @Option(names = "--log-net-send", description = "With processes: print each message when it is sent.")
    private boolean logsSends;

    @Option(names = "--log-net-recv", description = "With processes: print each message when it is delivered.")
    private boolean logsDeliveries;

    boolean isAnySet() {
        return logsStderr || logsSends || logsDeliveries;
    }

    /** Returns a listener that prints what the options ask for, each line after the run's seed. */
    WireListener printer(PrintWriter out, long seed) {
        return new WireListener() {
            @Override
            public void logged(String node, String line) {
                if (logsStderr) {
                    print(node + ": " + line);
                }
            }

            @Override
            public void sent(long id, Message message) {
                if (logsSends) {
                    print("send", id, message);
                }
            }

            @Override
            public void received(long id, Message message) {
                if (logsDeliveries) {
                    print("recv", id, message);
                }
            }

            private void print(String event, long id, Message message) {
                print(event + " #" + id + " " + new String(message.toBytes(), UTF_8));
            }

            private void print(String line) {
                out.println("[seed " + seed + "] " + Excerpt.escaped(line));
            }
        };
    }
}
