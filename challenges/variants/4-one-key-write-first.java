///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 4-one-key-plain.java
//SOURCES parts/CounterNode.java
//MAIN WriteFirstNode

// idea: One key in seq-kv; write before each read
// source: github.com/king-11/gossip-glomers; brunocalza.me/blog, 2026-04-13
// passes: 4
// survives: partition, one-way, link, spike, slow, pause, crash, clock

/**
 * Writes a random value before each read. seq-kv applies that write to its newest state, and never shows the writer an
 * older one, so the read includes every acknowledged add.
 */
final class WriteFirstNode extends OneKeyNode {
    // tag::step[]
    @Override
    long value() {
        retry(() -> {
            kv.write("scratch", random().nextLong());
            return null; // retry expects a result
        });
        return super.value();
    }
    // end::step[]

    @Override
    void main() {
        serve();
    }
}
