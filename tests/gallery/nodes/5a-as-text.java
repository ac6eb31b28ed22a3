///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: phantom
// seeds: 5

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Messages are kept as text and come back as text: who sent 7 polls "7", which nobody sent. */
final class LogNode extends OwnLogsNode {
    @Override
    SendOk append(String key, JsonNode message) {
        return super.append(key, StringNode.valueOf(message.toString()));
    }
}
