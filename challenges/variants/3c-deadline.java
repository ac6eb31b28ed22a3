///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 3d-full-mesh.java
//SOURCES parts/BroadcastNode.java
//MAIN DeadlineNode

// idea: Give up after 20 attempts in 10 s
// source: github.com/punchanabu/glossim-glomers and others, with various numbers
// passes: 3b
// run: 3c
// caught for: lost
// told: value \d+ was acknowledged to .*, but is missing from the last read
// seeds: 5

import java.time.Duration;
import node.RpcError;

/**
 * Each value is sent to every peer until this one acknowledges it, at most twenty times half a second apart. Who does not
 * answer for ten seconds is taken for dead: a failure detector, if a naive one, and the value is dropped, which is the
 * mistake.
 *
 * <p>It passes whenever no cut lasts longer than the deadline. But a cut may last longer than any deadline, and a node on its
 * other side is not dead: it comes back, and nobody remembers what it was owed. To stop sending is right; to forget is not.
 */
class DeadlineNode extends MeshNode {
    Duration patience = Duration.ofMillis(500); // variants have others
    int attempts = 20;

    @Override
    void deliver(String peer, Deliver message) {
        for (int attempt = 1; attempt <= attempts; attempt++) {
            try {
                rpc(peer, message, patience);
                return;
            } catch (RpcError e) {
                log("attempt " + attempt + " failed: " + e.getMessage());
            }
        }
        log(peer + " is dead");
    }

    void main() {
        serve();
    }
}
