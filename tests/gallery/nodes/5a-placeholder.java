///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: phantom
// seeds: 5

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** So that offsets begin at 1 each log begins with an entry that is none. Who polls from 0 gets it. */
final class LogNode extends OwnLogsNode {
    @Override
    SendOk append(String key, JsonNode message) {
        if (logOf(key).isEmpty()) {
            super.append(key, StringNode.valueOf("begin"));
        }
        return super.append(key, message);
    }
}
