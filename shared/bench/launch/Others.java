package bench.launch;

import java.util.Map;
import java.util.Optional;
import node.Message;
import sim.service.LinKvService;
import sim.service.LinTsoService;
import sim.service.Service;

/**
 * All that a node in {@linkplain Training training} talks with: clients, services, and another node. That one is its mirror: it
 * says what is said to it. So it asks what such nodes ask of each other, and whoever answers it is answered rightly.
 */
public final class Others {
    private static final String OTHER_NODE = "n1"; // as the training's init has it

    private final Service store = new LinKvService();
    private final Map<String, Service> services =
            Map.of("lin-kv", store, "seq-kv", store, "lww-kv", store, "lin-tso", new LinTsoService());

    /** What the one that {@code line} was sent to says to it, if anything. */
    public Optional<Message> answer(byte[] line) {
        Message message;
        try {
            message = Message.parse(line, 0, line.length);
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // java has its own things to say, too
        }
        if (message.dest().equals(OTHER_NODE))
            return Optional.of(new Message(message.dest(), message.src(), message.body()));
        var service = services.get(message.dest());
        return service == null ? Optional.empty() : service.answer(message); // a client wants no more than its answer
    }
}
