package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.history.History;
import java.util.List;
import node.Json;
import node.Message;
import org.junit.jupiter.api.Test;
import sim.event.Trace;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.Fault;
import tools.jackson.databind.node.ObjectNode;

/** Happens-before follows deliveries and the order of events at one node, and nothing else. */
class EventGraphTest {
    private static final Act LOSS = new Act(Fault.LOSS, 0, new Effect.Fate("n0", "n2", List.of()));

    private final EventGraph graph = graph();
    private final TracedMessage request = graph.message(0);
    private final TracedMessage dropped = graph.message(1);
    private final TracedMessage reply = graph.message(2);
    private final TracedMessage unrelated = graph.message(3);

    /** n0 sends a request to n1, which replies, and another to n2, which is lost. Then n2 sends a message of its own. */
    private static EventGraph graph() {
        var trace = Trace.withoutStates();
        trace.keepTimeBy(() -> 0);
        Message request = send(trace, 0, "n0", "n1", "{\"type\": \"ping\", \"msg_id\": 1}");
        send(trace, 1, "n0", "n2", "{\"type\": \"ping\", \"msg_id\": 2}");
        trace.lost(1, LOSS);
        trace.received(0, request, "n1");
        send(trace, 2, "n1", "n0", "{\"type\": \"pong\", \"in_reply_to\": 1}");
        trace.ended();
        send(trace, 3, "n2", "n0", "{\"type\": \"hello\"}");
        return EventGraph.of(new History<>(List.of()), trace);
    }

    private static Message send(Trace trace, int number, String src, String dest, String body) {
        var message = new Message(src, dest, (ObjectNode) Json.MAPPER.readTree(body));
        trace.sent(number, message);
        return message;
    }

    @Test
    void aRequestHappensBeforeItsReply() {
        assertEquals(List.of(reply), request.replies());
        assertTrue(graph.future(request.sent()).get(reply.sent()));
    }

    @Test
    void aLaterSendIsConcurrentWithTheReply() {
        assertTrue(graph.future(request.sent()).get(dropped.sent()));
        assertFalse(graph.future(dropped.sent()).get(reply.sent()));
    }

    @Test
    void aDroppedMessageOrdersNothingAtItsDestination() {
        assertEquals(LOSS, dropped.drop().orElseThrow());
        assertFalse(graph.future(dropped.sent()).get(unrelated.sent()));
    }
}
