///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: G1a
// seeds: 5

import node.RpcError;
import tools.jackson.databind.JsonNode;

/** A log may have no more than ten messages. The one too many is put there first and refused then. */
final class LogNode extends OwnLogsNode {
    @Override
    SendOk append(String key, JsonNode message) {
        SendOk reply = super.append(key, message);
        if (logOf(key).size() > 10) {
            throw new RpcError(RpcError.ABORT, "key " + key + " is full");
        }
        return reply;
    }
}
