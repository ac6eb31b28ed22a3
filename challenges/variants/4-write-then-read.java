///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../4.java
//MAIN WriteThenReadNode

// idea: Key per node; write before each refresh
// source: sync in ZooKeeper, which its clients call before they read
// passes: 4
// survives: partition, one-way, link, loss, duplication, reordering, service-timeout, spike, slow, pause, crash, clock

/**
 * Runs the refresh of 4.java for each read, instead of in the background. A read then includes every acknowledged add,
 * but it waits for one write and for one read per node.
 */
final class WriteThenReadNode extends CounterNode {
    @Override
    long total() {
        super.refresh();
        return super.total();
    }

    @Override
    void refresh() {
        // Every read goes to the store, so the timer has nothing to do.
    }

    @Override
    void main() {
        serve();
    }
}
