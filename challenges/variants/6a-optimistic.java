///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/TransactionNode.java
//MAIN OptimisticNode

// idea: Simulated disk, optimistic concurrency control
// source: Kung and Robinson, On Optimistic Methods for Concurrency Control (1981)
// passes: 6a --consistency-models strict-serializable
// survives: slow, pause, clock

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Nobody waits for anybody else. When a transaction is saved, ten milliseconds later, it looks whether a register that it has
 * read was written since it began; if so it does all again.
 *
 * <p>As fast as the disk for as many clients as there are, while they rarely meet. Where all of them want the same register,
 * one succeeds and the others have worked for nothing, and an unlucky one may begin again for ever.
 *
 * <p>The disk is only its delay, and a crash takes all: we want to see what the wait does.
 */
final class OptimisticNode extends TransactionNode {
    private final Map<JsonNode, Long> changes = new HashMap<>(); // the last one of each register
    private long lastChange;

    @Override
    List<Op> execute(List<Op> txn) {
        while (true) {
            long begin = lastChange;
            var written = new LinkedHashMap<JsonNode, Op>();
            var done = txn.stream().map(op -> carryOut(op, written)).toList();
            sleep(Duration.ofMillis(10)); // the disk
            if (txn.stream().anyMatch(op -> op.isRead() && changes.getOrDefault(op.k(), 0L) > begin)) continue;
            lastChange++;
            for (var register : written.keySet()) changes.put(register, lastChange);
            apply(written.values());
            return done;
        }
    }

    void main() {
        serve();
    }
}
