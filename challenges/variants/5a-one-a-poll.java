///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/KafkaNode.java
//MAIN OneAPollNode

// idea: One message per key and poll
// source: folklore
// passes: 5a
// survives: slow, pause, clock

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The protocol lets a node give as little as it likes, and this one gives the next message and no more. Each reader comes to
 * the end all the same, if it asks often enough; what it waits for waits behind all that came before.
 */
final class OneAPollNode extends KafkaNode {
    @Override
    long append(String key, JsonNode msg) {
        long offset = logs.containsKey(key) ? logs.get(key).size() : 0;
        put(key, offset, msg);
        return offset;
    }

    @Override
    List<Entry> entries(String key, long offset) {
        return entries(key, offset, offset + 1);
    }

    void main() {
        serve();
    }
}
