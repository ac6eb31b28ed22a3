///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 4-hardened.java
//MAIN WriteThenReadNode

// idea: a sum a node in seq-kv; who wants to read the others' writes first
// source: sync in ZooKeeper, which its clients call before they read
// passes: 4
// survives: partition, one-way, link, loss, duplication, reordering, service-timeout, spike, slow, pause, crash, clock

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import node.Loop;

/**
 * 4.java's adds, and reads that go to the store. What a client of seq-kv reads may be old, for ever, unless it writes: a write is
 * made to the newest state, and its writer sees no older one afterwards. (Maelstrom's seq-kv does so; to be sequentially
 * consistent a store need not.) So a node writes its own sum and then reads the others' when a client asks and what it knows is
 * no longer FRESH.
 *
 * <p>Nodes never talk to each other, so a partition between them changes nothing. But reads wait for the store: four messages in
 * a row, for ever where it cannot be reached. With a store that is far away clients begin to give up.
 */
final class WriteThenReadNode extends CounterNode {
    /** How old a sum may be that a client reads, for the sake of few messages. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private List<Loop.Await<Void>> waiting = new ArrayList<>();
    private boolean reading;
    private int begun; // rounds of reading the sums
    private int done;
    private int old; // up to this one they began longer than FRESH ago

    @Override
    void tell(String peer) {} // the store does

    @Override
    long value() {
        if (done <= old) readSums();
        return super.value();
    }

    /** Returns when the sums that are known are those of this moment or newer. */
    private void readSums() {
        Loop.Await<Void> read = promise();
        waiting.add(read);
        if (!reading) go(this::readAll);
        reading = true;
        read.get();
    }

    private void readAll() {
        while (!waiting.isEmpty()) {
            var group = waiting;
            waiting = new ArrayList<>();
            int round = ++begun;
            after(FRESH, () -> old = round);
            store(); // nothing, perhaps; but whoever has written reads what is new
            var read = new TreeMap<String, Loop.Await<Long>>();
            for (var peer : peers()) {
                Loop.Await<Long> sum = promise();
                read.put(peer, sum);
                go(() -> sum.complete(retry(() -> kv.read(peer)).map(Share::sum).orElse(0L)));
            }
            read.forEach((peer, sum) -> sums.put(peer, sum.get()));
            done = round;
            group.forEach(asked -> asked.complete(null));
        }
        reading = false;
    }

    void main() {
        serve();
    }
}
