package puzzles;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import node.Loop;
import node.Message;
import sim.engine.Envelope;
import sim.engine.Transport;
import sim.service.Choice;
import tools.jackson.databind.node.ObjectNode;

/** The network that the reader plays. It also keeps each endpoint's inputs, which identify a position. */
final class HeldNetwork implements Transport {
    /** @param number counts the messages on its link, and so does not depend on what other nodes did meanwhile */
    record Held(Message message, int number, Runnable arrival) {
        String link() {
            return linkOf(message);
        }
    }

    private final Loop loop;
    private final List<Held> held = new ArrayList<>();
    private final Map<String, Integer> sentByLink = new HashMap<>();
    private final Map<String, List<Message>> received = new HashMap<>();
    private final Map<String, StringBuilder> inputs = new TreeMap<>();
    private Set<String> heldTypes;
    private List<String> cutLink = List.of();

    HeldNetwork(Loop loop, Set<String> heldTypes) {
        this.loop = loop;
        this.heldTypes = heldTypes;
    }

    private static String linkOf(Message message) {
        return message.src() + " → " + message.dest();
    }

    /** Returns a message's type and fields, without the ids that only the nodes need. */
    static String describe(Message message) {
        var words = new StringJoiner(" ").add(message.type());
        ObjectNode fields = message.body().deepCopy().remove(List.of("type", "msg_id", "in_reply_to"));
        fields.findParents("session").forEach(command -> command.asObject().remove(List.of("session", "sequence")));
        fields.forEachEntry(
                (name, value) -> words.add(name + "=" + value.toString().replace("\"", "")));
        return words.toString();
    }

    @Override
    public boolean carry(Envelope envelope, long extraNanos, ObjLongConsumer<Envelope> mailbox) {
        Message message = envelope.message();
        if (isCutOff(message)) {
            return false;
        }
        int number = sentByLink.merge(linkOf(message), 1, Integer::sum);
        Runnable arrival = () -> {
            noteInput(message.dest(), message.src() + "#" + number);
            received.computeIfAbsent(message.dest(), _ -> new ArrayList<>()).add(message);
            mailbox.accept(envelope, 0);
        };
        if (heldTypes.contains(message.type()) && !envelope.involvesClient()) {
            hold(new Held(message, number, arrival));
        } else {
            loop.after(0, arrival);
        }
        return true;
    }

    /** A store replies from the oldest state that its consistency model allows. */
    @Override
    public Optional<Choice> choiceOf(String store) {
        return Optional.of((_, _) -> 0);
    }

    /** Returns the waiting messages by names that differ. */
    SequencedMap<String, Held> waiting() {
        var byName = new LinkedHashMap<String, Held>();
        for (Held each : held) {
            String name = each.link() + " " + describe(each.message());
            while (byName.containsKey(name)) {
                name += " (again)";
            }
            byName.put(name, each);
        }
        return byName;
    }

    void hold(Held message) {
        held.add(message);
        held.sort(Comparator.comparing(Held::link).thenComparing(Held::number));
    }

    void drop(Held message) {
        held.remove(message);
    }

    void deliver(Held message) {
        held.remove(message);
        loop.after(0, message.arrival());
    }

    void cut(List<String> link) {
        cutLink = link;
        held.removeIf(each -> isCutOff(each.message()));
    }

    private boolean isCutOff(Message message) {
        return !message.src().equals(message.dest()) && cutLink.containsAll(List.of(message.src(), message.dest()));
    }

    void heal() {
        cutLink = List.of();
        heldTypes = Set.of();
    }

    List<Message> receivedBy(String endpoint) {
        return received.getOrDefault(endpoint, List.of());
    }

    /** Describes the last reply that reached a node without waiting for the reader, who would otherwise miss it. */
    Optional<String> lastUnheldReplyTo(String node) {
        return receivedBy(node).reversed().stream()
                .filter(message ->
                        message.body().has("in_reply_to") || message.type().endsWith("_reply"))
                .filter(reply -> !heldTypes.contains(reply.type()))
                .findFirst()
                .map(reply -> "Last reply to " + node + ", from " + reply.src() + ": " + describe(reply));
    }

    void noteInput(String endpoint, String input) {
        inputs.computeIfAbsent(endpoint, _ -> new StringBuilder()).append(input).append(' ');
    }

    String fingerprint() {
        return inputs + " "
                + held.stream().map(each -> each.link() + "#" + each.number()).toList();
    }
}
