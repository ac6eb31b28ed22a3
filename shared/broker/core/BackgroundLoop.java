package broker.core;

import broker.api.BrokerException;
import broker.metadata.Command;
import broker.metadata.Peer;
import broker.metadata.Placement;
import broker.raft.Deadline;
import broker.raft.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core's main background thread. It joins the cluster, and then reconciles whenever Raft reports a change. Its one
 * timer is the rebalance interval, at which the <i>controller</i> (the metadata group's leader) plans moves.
 */
final class BackgroundLoop {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundLoop.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private final Cluster cluster;
    private final Bootstrap bootstrap;
    private final Reconciler reconciler;
    private final Duration rebalanceInterval;
    private final Consumer<Throwable> onFailure;
    private final Thread thread =
            Thread.ofPlatform().name("broker-core").daemon().unstarted(this::run);
    private Set<String> absentLastTime = Set.of();
    private boolean hasChanged;
    private volatile boolean isStopped;

    BackgroundLoop(
            Cluster cluster,
            Bootstrap bootstrap,
            Reconciler reconciler,
            Duration rebalanceInterval,
            Consumer<Throwable> onFailure) {
        this.cluster = cluster;
        this.bootstrap = bootstrap;
        this.reconciler = reconciler;
        this.rebalanceInterval = rebalanceInterval;
        this.onFailure = onFailure;
    }

    void start() {
        thread.start();
    }

    synchronized void wakeUp() {
        hasChanged = true;
        notifyAll();
    }

    private void run() {
        Deadline nextRebalance = Deadline.after(rebalanceInterval);
        while (!isStopped) {
            boolean isDone = false;
            try {
                reconciler.reopenMetadataGroupIfClosed();
                if (!bootstrap.isRegistered()) {
                    bootstrap.attempt();
                }
                if (bootstrap.isRegistered()) {
                    if (nextRebalance.hasPassed()) {
                        nextRebalance = Deadline.after(rebalanceInterval);
                        rebalance();
                    }
                    isDone = reconciler.reconcile();
                }
            } catch (BrokerException e) {
                LOG.debug("The metadata group is unavailable", e);
            } catch (IOException | RuntimeException e) {
                onFailure.accept(e);
                return;
            }
            awaitChange(isDone ? nextRebalance : Deadline.after(RETRY_INTERVAL));
        }
    }

    private synchronized void awaitChange(Deadline deadline) {
        deadline.waitOn(this, () -> hasChanged);
        hasChanged = false;
    }

    /** A broker counts as dead when it is absent twice in a row, so that a quick restart does not move its data. */
    private void rebalance() throws BrokerException {
        Map<String, Long> liveLoad = cluster.liveLoad();
        var absent = new HashSet<>(nodeIdsOfBrokers());
        absent.removeAll(liveLoad.keySet());
        var dead = new HashSet<>(absent);
        dead.retainAll(absentLastTime);
        absentLastTime = absent;

        if (cluster.metadataGroup().filter(Group::isLeader).isPresent()) {
            for (Command.Move move : new Placement(cluster.metadata().state(), liveLoad).rebalance(dead)) {
                cluster.submit(move);
                LOG.info(
                        "Moving {} to {}",
                        move.partition(),
                        move.replicas().stream().map(Peer::nodeId).toList());
            }
        }
    }

    private List<String> nodeIdsOfBrokers() {
        return cluster.metadata().brokers().stream().map(Peer::nodeId).toList();
    }

    void stop() throws InterruptedException {
        isStopped = true;
        thread.interrupt();
        thread.join();
    }
}
