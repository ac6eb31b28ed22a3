///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//MAIN EchoNode

// idea: Return the request body as a map
// source: fly.io/dist-sys/1, and nearly everybody after it
// passes: 1
// survives: slow, clock

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The course's own first program: read the body as a map, set its type to echo_ok, and answer with the map. It says nothing of
 * what a message looks like, so whatever else a client has put into the body comes back too.
 *
 * <p>That is harmless here, and a habit to lose: from the next stage on an answer has other fields than its request, and no
 * compiler misses one in a map.
 */
final class EchoNode extends Node {
    record Echo(@JsonAnySetter Map<String, JsonNode> body) implements Request<EchoOk> {}

    record EchoOk(@JsonAnyGetter Map<String, JsonNode> body) {}

    EchoNode() {
        on(Echo.class, m -> {
            m.body().put("type", StringNode.valueOf("echo_ok"));
            return new EchoOk(m.body());
        });
    }

    void main() {
        serve();
    }
}
