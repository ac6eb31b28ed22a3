package broker.api;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits the clients of one API. Each connection is an open file, and the logs must never run out of those. */
public final class ConnectionLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

    /** Each of a thousand Kafka consumers can have three: to bootstrap, to fetch, and to its coordinator. */
    private static final int MAX_CONNECTIONS = 4096;

    /** For the libraries, the other brokers, and the logs of {@link CoreLimits#MAX_PARTITIONS} partitions. */
    private static final int RESERVED_FILES = 640;

    /** The libraries have event loops for each core. */
    private static final int RESERVED_FILES_PER_CORE = 5;

    /** The other files go in equal parts to Kafka's clients, to HTTP's, and to the requests forwarded for the latter. */
    private static final int SHARES = 3;

    private static final int MIN_CONNECTIONS = 16;

    private final String api;
    private final List<Socket> admitted = new ArrayList<>();
    private boolean hasWarned;

    public ConnectionLimit(String api) {
        this.api = api;
    }

    /** Returns how many connections each API may have. */
    public static int perApi() {
        int reserved =
                RESERVED_FILES + RESERVED_FILES_PER_CORE * Runtime.getRuntime().availableProcessors();
        return Math.clamp((maxOpenFiles() - reserved) / SHARES, MIN_CONNECTIONS, MAX_CONNECTIONS);
    }

    /** Returns true, and counts the socket until it is closed, or else closes it now. */
    public synchronized boolean admit(Socket socket) {
        admitted.removeIf(Socket::isClosed);
        int limit = perApi();
        if (admitted.size() < limit) {
            admitted.add(socket);
            hasWarned = false;
            return true;
        }
        if (!hasWarned) {
            hasWarned = true;
            String remedy = limit < MAX_CONNECTIONS
                    ? " It may open " + maxOpenFiles() + " files: raise that with `ulimit -n`."
                    : "";
            LOG.warn(
                    "Disconnecting new {} clients. The broker already has {} connections.{}",
                    api,
                    admitted.size(),
                    remedy);
        }
        Utils.closeQuietly(socket, "a refused connection");
        return false;
    }

    /** The limit of a running process can be changed, so this asks each time. */
    private static long maxOpenFiles() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                && unix.getMaxFileDescriptorCount() > 0) {
            return unix.getMaxFileDescriptorCount();
        }
        return Long.MAX_VALUE;
    }
}
