package broker.check;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Controls the brokers' network and disks, through the files that their test hook reads. The other side is
 * {@code broker.testhook.TestHook}.
 */
public final class Testbed implements AutoCloseable {
    private static final String VARIABLE = "BROKER_TEST_HOOK";

    private final Path folder;
    private final Map<Set<Ports>, Link> links = new HashMap<>();

    /** Does nothing until {@link #attach}. */
    public Testbed(Path folder) {
        this.folder = folder.toAbsolutePath();
    }

    /** Opens a link between each two brokers, and returns {@code program} with its test hook switched on. */
    public BrokerProgram attach(BrokerProgram program, List<Ports> brokers) {
        try {
            Files.createDirectories(folder);
            for (int index = 0; index < brokers.size(); index++) {
                Files.write(
                        folder.resolve(LocalCluster.idOf(index) + ".routes"), openRoutes(brokers.get(index), brokers));
            }
        } catch (IOException e) {
            throw failure(e);
        }
        return program.withVariable(VARIABLE, folder.toString());
    }

    private List<String> openRoutes(Ports from, List<Ports> brokers) throws IOException {
        var routes = new ArrayList<String>();
        for (var to : brokers) {
            if (!to.equals(from)) {
                var link = links.computeIfAbsent(Set.of(from, to), _ -> new Link());
                routes.add(to.raft() + "=" + link.proxyTcp(to.raft()));
                routes.add(to.http() + "=" + link.proxyTcp(to.http()));
                routes.add(to.cluster() + "=" + link.proxyUdp(to.cluster()));
            }
        }
        return routes;
    }

    /** @throws ClusterException if the brokers bypass the links, so that a partition would test nothing */
    void requireTraffic() {
        if (links.values().stream().noneMatch(Link::hasConnections)) {
            throw new ClusterException("the brokers ignore " + VARIABLE + ", so the judge cannot inject these faults."
                    + " Restore the calls of TestHook in shared/broker, or leave out --faults");
        }
    }

    Link link(BrokerProcess one, BrokerProcess other) {
        return links.get(Set.of(one.ports(), other.ports()));
    }

    /** Blocks the links between {@code broker} and all others. */
    public void isolate(BrokerProcess broker) {
        links.forEach((ends, link) -> {
            if (ends.contains(broker.ports())) {
                link.block();
            }
        });
    }

    public void unblockLinks() {
        links.values().forEach(Link::unblock);
    }

    void stallDisk(BrokerProcess broker) {
        try {
            Files.writeString(folder.resolve(broker.id() + ".stall"), "");
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Ends the stall, if there is one, and returns whether it has held up a write. */
    boolean releaseDisk(BrokerProcess broker) {
        try {
            boolean wasStalled = Files.deleteIfExists(folder.resolve(broker.id() + ".stall"));
            boolean hasWaited = Files.deleteIfExists(folder.resolve(broker.id() + ".stalled"));
            return wasStalled && hasWaited;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private ClusterException failure(IOException e) {
        return new ClusterException("cannot control the test hook in " + folder + ": " + UserError.reason(e), e);
    }

    @Override
    public void close() {
        links.values().forEach(Link::close);
    }
}
