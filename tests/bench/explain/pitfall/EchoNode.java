package bench.explain.pitfall;

import bench.source.NodeSource;
import java.nio.file.Path;

/** Puts an echo node around a few lines of a test. */
final class EchoNode {
    private EchoNode() {}

    /**
     * @param members begin on line 6 of {@code A.java}
     * @param handler the body of the handler, which must return the text that the client gets for {@code text}
     */
    static NodeSource of(String members, String handler) {
        return new NodeSource(Path.of("A.java"), """
            import java.math.*; import java.time.*; import java.util.*; import java.util.function.*;
            import java.util.concurrent.atomic.*; import tools.jackson.databind.JsonNode; import kv.Kv;
            import node.Json; import node.Node; import node.Notice; import node.Request;
            import com.fasterxml.jackson.annotation.*;
            class A extends Node {
            %s
                record Echo(String echo) implements Request<EchoOk> {}
                record EchoOk(String echo) {}
                A() { on(Echo.class, request -> new EchoOk(handle(request.echo()))); }
                String handle(String text) { %s }
            }
            """.formatted(members, handler));
    }
}
