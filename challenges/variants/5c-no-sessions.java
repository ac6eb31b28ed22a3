///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../5c.java
//MAIN NoSessionsNode

// idea: The solution without sessions
// source: 5c.java with one step taken out
// run: 5c --faults contention --concurrency 4n --rate 300 --time-limit 2 --max-writes-per-key 60
// caught for: duplicate
// seeds: 3

/** A node forgets which batches it has applied, so a batch that is stored twice appends its messages twice. */
final class NoSessionsNode extends LogNode {
    @Override
    void apply(Batch batch, int index) {
        lastNumberOfSession.clear();
        super.apply(batch, index);
    }

    @Override
    void main() {
        serve();
    }
}
