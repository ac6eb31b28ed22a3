package sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import node.Message;
import sim.event.Event;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.NodeChange;

/** Describes the end of a run for the message of a {@link SimulationFailure}. */
final class EventText {
    private static final int SHOWN_EVENTS = 15;
    private static final int MAX_LINE_LENGTH = 140;

    private EventText() {}

    /** Returns a line for each of the last deliveries, losses, faults, declarations and log lines. */
    static String last(List<Event> events) {
        List<Message> sent = events.stream()
                .filter(Event.Sent.class::isInstance)
                .map(event -> ((Event.Sent) event).content())
                .toList();
        Deque<String> lines = new ArrayDeque<>();
        for (int i = events.size() - 1; i >= 0 && lines.size() < SHOWN_EVENTS; i--) {
            Event event = events.get(i);
            describe(event, sent)
                    .map(text -> String.format(Locale.ROOT, "%12.1f ms  %s", event.timeNanos() / 1e6, shortened(text)))
                    .ifPresent(lines::addFirst);
        }
        return String.join("\n", lines);
    }

    private static Optional<String> describe(Event event, List<Message> sent) {
        return Optional.ofNullable(
                switch (event) {
                    case Event.Received received -> message(received.content(), "");
                    case Event.Lost lost -> message(sent.get(lost.message()), "dropped (" + fault(lost.act()) + "): ");
                    case Event.Began began when began.act().effect() instanceof NodeChange -> fault(began.act());
                    case Event.Over over when over.act().effect() instanceof NodeChange -> null;
                    case Event.Began began -> fault(began.act()) + " begins";
                    case Event.Over over -> fault(over.act()) + " ends";
                    case Event.Declared declared ->
                        declared.node() + " declares \"" + declared.name() + "\" to be " + declared.value();
                    case Event.Synced synced -> synced.node() + " has synced its disk";
                    case Event.Logged logged -> logged.node() + " logs: " + logged.line();
                    default -> null;
                });
    }

    private static String message(Message message, String note) {
        var fields = message.body().deepCopy().remove(List.of("type", "msg_id", "in_reply_to"));
        return message.src() + " -> " + message.dest() + "  " + note + message.type()
                + (fields.isEmpty() ? "" : " " + fields);
    }

    private static String fault(Act act) {
        return switch (act.effect()) {
            case NodeChange change -> change.description();
            case Effect.OfNode effect -> act.fault().word() + " of " + effect.node();
            default -> act.fault().word();
        };
    }

    private static String shortened(String text) {
        String line = text.lines().findFirst().orElse("");
        return line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "..." : line;
    }

    static String exception(Event.Threw threw) {
        return threw.node() + " threw " + threw.type()
                + (threw.message().isEmpty() ? "" : ": " + threw.message())
                + (threw.frames().isEmpty() ? "" : ", at " + threw.frames().getFirst());
    }
}
