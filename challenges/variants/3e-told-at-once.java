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
 * and a crash during that time loses it. Here it goes to a second node at once, so a single crash loses nothing. That
 * costs one message per value, or half a message per operation, before any other leaf has it. No solution that replies
 * at once and survives a crash can pay less.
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
