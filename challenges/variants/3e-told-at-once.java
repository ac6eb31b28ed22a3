///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 3d-hardened.java
//MAIN ToldAtOnceNode

// idea: leaves tell a hub at once, and only the hub waits
// source: 3d.java, with a longer period
// passes: 3e
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;

/**
 * 3d.java in the time that 3e allows. 3e.java lets a value wait where it was told, for others to go with; a crash in that time
 * loses it. Here it goes to a second node at once, as in 3d, so one crash loses none. That is a message a value, or half a
 * message an operation, before anybody else has heard of it: who answers at once and is to survive a crash pays no less.
 */
final class ToldAtOnceNode extends BroadcastNode {
    ToldAtOnceNode() {
        period = Duration.ofMillis(1600);
    }

    @Override
    void main() {
        serve();
    }
}
