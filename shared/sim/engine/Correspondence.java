package sim.engine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import node.Message;

/**
 * What one client has asked and been told. Maelstrom's clients look at nothing but the number of the request: whichever node
 * answers first has answered, and what comes later, or answers nothing, is dropped.
 */
final class Correspondence {
    private final Map<Long, String> asked = new HashMap<>(); // whom, by message id
    private final Set<Long> answered = new HashSet<>();
    private Long lastMsgId;

    void sent(Message message) {
        if (message.msgId() != null) asked.put(message.msgId(), message.dest());
        lastMsgId = message.msgId();
    }

    /** Returns the id of the client's latest request, if that went to {@code server} and has had no reply. */
    Optional<Long> openRequestTo(String server) {
        return Optional.ofNullable(lastMsgId).filter(id -> server.equals(asked.get(id)) && !answered.contains(id));
    }

    /** Notes what the client gets; gives what is wrong with it. */
    Optional<Warning> received(Message message) {
        var request = message.inReplyTo();
        if (request == null)
            return Optional.of(
                    new Warning("stray message", message.src() + " sent a client a message that is not a reply"));
        if (!asked.containsKey(request))
            return Optional.of(new Warning(
                    "stray answer",
                    message.src() + " sent " + message.dest() + " a reply to a request that " + message.dest()
                            + " never sent; was it meant for another client?"));
        return answered.add(request)
                ? Optional.empty()
                : Optional.of(new Warning("second answer", message.src() + " replied twice to the same request"));
    }

    /** The same answer from whom the client asked, which is whom a node takes answers from. */
    Message asAsked(Message answer) {
        return new Message(asked.getOrDefault(answer.inReplyTo(), answer.src()), answer.dest(), answer.body());
    }
}
