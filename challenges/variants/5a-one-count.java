///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/KafkaNode.java
//MAIN OneCountNode

// idea: One offset counter for all keys
// source: the log sequence numbers of databases
// passes: 5a
// survives: slow, pause, clock

import tools.jackson.databind.JsonNode;

/**
 * The next offset is one more than the last, whatever log that was in. A log's offsets have gaps, so they are no places in a
 * list, and a poll looks for the first that is not less than what it was asked for.
 *
 * <p>Nothing in the task says that offsets are dense: they must be unique and rise. Who has understood that has 5c.java before
 * him. And an offset here says more: which of two messages in different logs was first.
 */
final class OneCountNode extends KafkaNode {
    private long next;

    @Override
    long append(String key, JsonNode msg) {
        put(key, next, msg);
        return next++;
    }

    void main() {
        serve();
    }
}
