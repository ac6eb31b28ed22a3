///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 3e-hardened.java
//MAIN TurnsNode

// idea: the answer, with leaves that wait as well, each until shortly before the hub's turn
// source: 3e.java, with a shorter period
// passes: 3d
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

/**
 * 3e.java in the time that 3d allows. What a leaf tells reaches the hub just before this one speaks, so a value waits a period in
 * all and not one at either end. It saves the messages of those leaves that were told nothing in a period; at two values a
 * second these are some in each. The price is 3e's: a leaf that misses its turn keeps values waiting, or makes the hub speak
 * before time.
 */
final class TurnsNode extends BroadcastNode {
    TurnsNode() {
        periodMillis = 450; // 600 less a hop, and a margin
        leadMillis = 15; // hardly any delay
        delayMillis = 30;
    }

    @Override
    void main() {
        serve();
    }
}
