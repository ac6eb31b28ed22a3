package puzzles;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.ObjLongConsumer;
import node.Loop;
import node.Message;
import sim.engine.Envelope;
import sim.engine.Transport;
import sim.service.Choice;

/** The network that the reader plays. */
final class HeldNetwork implements Transport {
    /** A store replies from the oldest state that its consistency model allows. */
    static final Choice OLDEST_STATE = (_, _) -> 0;

    /** @param number counts the messages on its link, and so does not depend on what other nodes did meanwhile */
    record Held(Message message, int number, Runnable arrival) {
        String link() {
            return linkOf(message);
        }
    }

    private final Loop loop;
    private final Setup setup;
    private final Inputs inputs;
    private final List<Held> held = new ArrayList<>();
    private final Map<String, Integer> sentByLink = new HashMap<>();
    private final Map<String, List<Message>> received = new HashMap<>();
    private final List<Message> sentAfterHealing = new ArrayList<>();
    private List<String> cutLink = List.of();
    private boolean isHealed;

    HeldNetwork(Loop loop, Setup setup, Inputs inputs) {
        this.loop = loop;
        this.setup = setup;
        this.inputs = inputs;
    }

    private static String linkOf(Message message) {
        return message.src() + " → " + message.dest();
    }

    private String nameOf(Message message) {
        return linkOf(message) + " " + setup.wording.describe(message);
    }

    @Override
    public boolean carry(Envelope envelope, long extraNanos, ObjLongConsumer<Envelope> mailbox) {
        Message message = envelope.message();
        if (isCutOff(message)) {
            return false;
        }
        int number = sentByLink.merge(linkOf(message), 1, Integer::sum);
        Runnable arrival = () -> {
            inputs.add(message.dest(), message.src() + "#" + number, envelope.involvesClient() ? "" : message.body());
            received.computeIfAbsent(message.dest(), _ -> new ArrayList<>()).add(message);
            mailbox.accept(envelope, 0);
        };
        if (!setup.heldTypes.contains(message.type()) || envelope.involvesClient()) {
            loop.after(0, arrival);
        } else if (isHealed) {
            sentAfterHealing.add(message);
            loop.after(0, arrival);
        } else {
            hold(new Held(message, number, arrival));
        }
        return true;
    }

    @Override
    public Optional<Choice> choiceOf(String store) {
        return Optional.of(OLDEST_STATE);
    }

    /** Returns the waiting messages by names that differ. */
    SequencedMap<String, Held> waiting() {
        var byName = new LinkedHashMap<String, Held>();
        for (Held each : held) {
            String name = nameOf(each.message());
            while (byName.containsKey(name)) {
                name += " (again)";
            }
            byName.put(name, each);
        }
        return byName;
    }

    Held oldest(String from, String to, String type) {
        return held.stream()
                .filter(each -> each.message().src().equals(from)
                        && each.message().dest().equals(to)
                        && each.message().type().equals(type))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no " + type + " from " + from + " to " + to
                        + " is among the waiting messages " + waiting().keySet()));
    }

    Optional<Held> first() {
        return held.stream().findFirst();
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
        isHealed = true;
    }

    /** Names the messages that would have waited for the reader, had the network not healed. */
    List<String> sentAfterHealing() {
        return sentAfterHealing.stream().map(this::nameOf).distinct().toList();
    }

    List<Message> receivedBy(String endpoint) {
        return received.getOrDefault(endpoint, List.of());
    }

    /** Describes the last reply that reached a node without waiting for the reader, who would otherwise miss it. */
    Optional<String> lastUnheldReplyTo(String node) {
        return receivedBy(node).reversed().stream()
                .filter(message ->
                        message.body().has("in_reply_to") || message.type().endsWith("_reply"))
                .filter(reply -> !setup.heldTypes.contains(reply.type()))
                .findFirst()
                .map(reply -> "Last reply to " + node + ", from " + reply.src() + ": " + setup.wording.describe(reply));
    }

    String fingerprint() {
        return held.stream()
                .map(each -> each.link() + "#" + each.number())
                .toList()
                .toString();
    }
}
