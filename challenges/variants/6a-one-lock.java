///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/TransactionNode.java
//MAIN OneLockNode

// idea: Simulated disk, one global lock
// source: the mutex around the handler that nearly every published answer has
// passes: 6a --consistency-models strict-serializable
// survives: slow, pause, clock

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import node.Loop;
import tools.jackson.databind.JsonNode;

/**
 * The disk takes ten milliseconds, and whoever read in that time would read what is about to change. So one transaction holds a
 * lock from its first read until it can be seen, and the next one waits.
 *
 * <p>Published answers hold such a lock too, without a disk, and there it protects them from their own threads. With one it sets
 * the speed: a hundred transactions a second, however many clients there are.
 *
 * <p>The disk is only its delay, and a crash takes all: we want to see what the wait does.
 */
final class OneLockNode extends TransactionNode {
    private Loop.Await<Void> last; // of those that hold the lock or wait for it

    @Override
    List<Op> execute(List<Op> txn) {
        var before = last;
        Loop.Await<Void> unlocked = promise();
        last = unlocked;
        if (before != null) before.get();
        try {
            var written = new LinkedHashMap<JsonNode, Op>();
            var done = txn.stream().map(op -> carryOut(op, written)).toList();
            sleep(Duration.ofMillis(10)); // the disk
            apply(written.values());
            return done;
        } finally {
            unlocked.complete(null);
        }
    }

    void main() {
        serve();
    }
}
