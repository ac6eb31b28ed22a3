///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 3d-hardened.java
//SOURCES parts/StarNode.java
//SOURCES parts/HubElection.java
//SOURCES parts/AntiEntropyNode.java
//SOURCES parts/ReplicatedLog.java
//SOURCES parts/VersionVector.java
//SOURCES parts/IncarnationIds.java
//MAIN ToldAtOnceNode

// idea: Hardened star, batching only at the hub
// source: 3d-hardened.java, with a longer interval
// passes: 3e
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;

/**
 * 3d-hardened.java with the batch interval that 3e allows. In 3e-hardened.java a value waits on its leaf for a batch,
 * and a crash during that time loses it. Here it goes to a second node at once, so it survives a single crash if that
 * message arrives. If a partition drops the message and the leaf then crashes, the value is still lost.
 *
 * <p>That costs one message per value, or half a message per operation, before any other leaf has it.
 */
final class ToldAtOnceNode extends EagerLeavesNode {
    ToldAtOnceNode() {
        super(Duration.ofMillis(1600));
    }

    @Override
    void main() {
        serve();
    }
}
