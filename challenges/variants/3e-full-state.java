///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 3d-full-state.java
//SOURCES parts/BroadcastNode.java
//MAIN SlowFullStateNode

// idea: Whole set to every peer every second
// source: github.com/mdvsh/gossip-glomers, 3e
// passes: 3e
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;

/**
 * 3d-full-state.java with twice the period: half the messages, for twice the wait, which is at most a second. The bytes are
 * another matter.
 */
final class SlowFullStateNode extends FullStateNode {
    @Override
    Duration period() {
        return Duration.ofSeconds(1);
    }

    void main() {
        serve();
    }
}
