///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 3d-hardened.java
//SOURCES parts/StarNode.java
//SOURCES parts/HubElection.java
//SOURCES parts/AntiEntropyNode.java
//SOURCES parts/ReplicatedLog.java
//SOURCES parts/VersionVector.java
//SOURCES parts/IncarnationIds.java
//MAIN PatientNode

// idea: Hardened star, 480 ms batch interval
// source: the lower bound for a hub, in shared/score/Bound.java
// passes: 3d
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;

/**
 * 3d-hardened.java with the longest batch interval that still passes. A value takes one hop to the hub and waits there
 * for at most one interval. Once the hub's batch is on its way, no read misses the value. So an interval of 500 ms
 * would use up the 600 ms that 3d allows. With so little margin, one slightly slower hop breaks the limit.
 */
final class PatientNode extends EagerLeavesNode {
    PatientNode() {
        super(Duration.ofMillis(480));
    }

    @Override
    void main() {
        serve();
    }
}
