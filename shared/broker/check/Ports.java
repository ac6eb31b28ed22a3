package broker.check;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** The loopback ports of one broker. The Kafka port can be {@link #OFF}. */
public record Ports(int http, int cluster, int kafka) {
    public static final int OFF = 0;
    public static final String LOOPBACK = "127.0.0.1";

    /** Raft listens this far above the cluster port. */
    public static final int RAFT_OFFSET = 1000;

    /**
     * Free ports come from below the ephemeral range. Otherwise an outgoing connection could take the port of a killed
     * broker before it restarts.
     */
    private static final int LOWEST = 10_000;

    private static final int HIGHEST = 30_000;
    private static final int ATTEMPTS = 100;

    /** Candidates advance from a random start, so that one cluster does not get the ports of another's killed broker. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(HIGHEST - LOWEST));

    /** With this distance between candidates, one's Raft port is never among another's ports. */
    private static final int STEP = 16;

    public Ports(int http, int cluster) {
        this(http, cluster, OFF);
    }

    public Ports withKafka(int port) {
        return new Ports(http, cluster, port);
    }

    /** Returns ports on which nothing listens now, and that are not among those {@code taken}. */
    public static Ports free(Collection<Ports> taken) {
        var reserved = taken.stream().flatMap(ports -> ports.all().stream()).toList();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int http = LOWEST + Math.floorMod(NEXT.getAndAdd(STEP), HIGHEST - LOWEST);
            var ports = new Ports(http, http + 1, http + 2);
            if (Collections.disjoint(ports.all(), reserved) && ports.inUse().isEmpty()) {
                return ports;
            }
        }
        throw new ClusterException("found no free ports on " + LOOPBACK + " between " + LOWEST + " and " + HIGHEST);
    }

    /** Returns free ports for {@code size} brokers. */
    public static List<Ports> forCluster(int size) {
        var ports = new ArrayList<Ports>();
        while (ports.size() < size) {
            ports.add(free(ports));
        }
        return ports;
    }

    public int raft() {
        return cluster + RAFT_OFFSET;
    }

    public List<Integer> all() {
        return kafka == OFF ? List.of(http, cluster, raft()) : List.of(http, cluster, raft(), kafka);
    }

    /** Returns those of the ports that cannot be bound. Gossip uses UDP, and the rest TCP. */
    public List<Integer> inUse() {
        return all().stream().filter(port -> !canBind(port)).toList();
    }

    private static boolean canBind(int port) {
        var address = new InetSocketAddress(LOOPBACK, port);
        try (var tcp = new ServerSocket();
                var _ = new DatagramSocket(address)) {
            tcp.bind(address);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
