///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES parts/DurableCount.java
//SOURCES parts/GroupCommit.java
//SOURCES parts/GCounter.java
//SOURCES parts/CounterNode.java
//MAIN WriteThenReadNode

// idea: Key per node; write before each refresh
// source: sync in ZooKeeper, which its clients call before they read
// passes: 4
// survives: partition, one-way, link, loss, duplication, reordering, service-timeout, spike, slow, pause, crash, clock

import java.time.Duration;
import kv.Kv;
import node.Parallel;

/**
 * The adds of 4-hardened.java, with reads that go to seq-kv.
 *
 * <p>A client of seq-kv that only reads may see an old state for ever. But a write is applied to the newest state, and
 * its writer never sees an older one afterwards. (Maelstrom's seq-kv works this way; sequential consistency does not
 * require it.) So when a client reads and the local counts are too old, the node rewrites its own key and then reads
 * the others.
 *
 * <p>Nodes never talk to each other, so a partition between them changes nothing. But such a read waits for two round
 * trips to the store, or for ever if the store is unreachable. With a distant store, clients start to time out.
 */
final class WriteThenReadNode extends CounterNode {
    /** How old the counts in a read may be. Refreshing for every read would cost many more messages. */
    private static final Duration MAX_STALENESS = Duration.ofSeconds(1);

    private final Kv<DurableCount.Stored> kv = new Kv<>(this, Kv.SEQ, DurableCount.Stored.class);
    private final DurableCount ownCount = new DurableCount(this);
    private final GCounter counter = new GCounter();
    private final GroupCommit refreshes = new GroupCommit(this, this::refresh);

    /** The number of refreshes that have finished. */
    private int finishedRefreshes;

    /** The number of refreshes that started more than {@link #MAX_STALENESS} ago. */
    private int expiredRefreshes;

    WriteThenReadNode() {
        whenInitialised(() -> go(() -> store(0))); // This finds the count that an earlier incarnation has left.
    }

    @Override
    void add(long delta) {
        if (delta != 0) {
            store(delta);
        }
    }

    @Override
    long value() {
        if (finishedRefreshes <= expiredRefreshes) {
            refreshes.awaitNextRun();
        }
        return counter.value();
    }

    private void store(long delta) {
        ownCount.add(delta);
        counter.merge(id(), ownCount.count());
    }

    private void refresh() {
        after(MAX_STALENESS, () -> expiredRefreshes++);
        store(0); // This writes a new write id, so the reads below see the newest state.
        Parallel.forEach(this, peers(), peer -> {
            var stored = retry(() -> kv.read(peer));
            stored.ifPresent(value -> counter.merge(peer, value.count()));
        });
        finishedRefreshes++;
    }

    void main() {
        serve();
    }
}
