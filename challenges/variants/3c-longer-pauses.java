///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES 3c-deadline.java
//SOURCES 3d-full-mesh.java
//SOURCES parts/BroadcastNode.java
//MAIN UnhurriedNode

// idea: Give up after 20 attempts in 20 s
// source: 3c-deadline.java, with other numbers
// passes: 3b
// run: 3c
// caught for: lost
// told: value \d+ was acknowledged to .*, but is missing from the last read
// seeds: 25

import java.time.Duration;

/**
 * 3c-deadline.java with its twenty attempts a second apart. A cut has to last twice as long until something is lost, which takes
 * two dozen seeds of the official run to show; one seed will do where cuts are longer.
 */
final class UnhurriedNode extends DeadlineNode {
    UnhurriedNode() {
        patience = Duration.ofSeconds(1);
    }

    @Override
    void main() {
        serve();
    }
}
