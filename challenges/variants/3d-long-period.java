///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 3d-hardened.java
//MAIN PatientNode

// idea: the answer with a period that leaves hardly a margin
// source: the bound of a hub, in shared/bench/score/Bound.java
// passes: 3d
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;

/**
 * 3d.java with one number changed. A value takes one hop to the hub and waits there for a period at most; once the hub's message
 * has set out no read misses it. So a period of 500 ms would use up the 600 that 3d allows, and this one is as
 * near to that as a run bears. 3d.java stays away from it: a hop that takes a little longer would break the limit.
 */
final class PatientNode extends BroadcastNode {
    PatientNode() {
        period = Duration.ofMillis(480);
    }

    @Override
    void main() {
        serve();
    }
}
