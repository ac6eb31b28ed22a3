package bench.explain.limits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Puts every message between servers into exactly one {@link Kind}. */
final class MessageKinds {
    enum Kind {
        NEW("bring a new value", false),
        /** Stands for every kind that depends on values, if those cannot be traced. */
        FIRST("are first sends", false),
        PULL("ask for new values and get some", false),
        REPLY("are replies", false),
        KNOWN("carry only values that the receiver already has", true),
        EMPTY("carry no value and get none back", true),
        RESENT("repeat an unacknowledged message", true),
        RESENT_AFTER_REPLY("repeat a message whose reply had already arrived", true);

        final String phrase;
        final boolean isRedundant;

        Kind(String phrase, boolean isRedundant) {
            this.phrase = phrase;
            this.isRedundant = isRedundant;
        }
    }

    /** What a message says, without its type and the names of its fields. */
    private record Content(String src, String dest, List<JsonNode> payload) {
        static Content of(TracedMessage message) {
            var payload = Phrases.payload(message.body()).stream().map(Map.Entry::getValue);
            return new Content(message.src(), message.dest(), payload.toList());
        }

        Content echo() {
            return new Content(dest, src, payload);
        }
    }

    /** The messages that have the same type and content, and the first reply to any of them that arrived. */
    static final class Series {
        final List<TracedMessage> sends = new ArrayList<>();
        Optional<TracedTask> replyArrival = Optional.empty();
    }

    private record SeriesKey(String type, Content content) {}

    private final Map<SeriesKey, Series> seriesByKey = new HashMap<>();
    private final Map<TracedMessage, Series> seriesByMessage = new HashMap<>();
    private final Map<Content, TracedMessage> lastByContent = new HashMap<>();
    private final Map<TracedMessage, TracedMessage> repliesByRequest = new HashMap<>();
    private final Map<Kind, List<TracedMessage>> messagesByKind = new EnumMap<>(Kind.class);
    private final ValueSpread spread;
    private final boolean canTraceValues;

    MessageKinds(EventGraph graph, ValueSpread spread) {
        this.spread = spread;
        this.canTraceValues = spread.isComplete();
        List<TracedMessage> messages = graph.messages().stream()
                .filter(TracedMessage::isBetweenServers)
                .toList();
        messages.forEach(this::link);
        for (TracedMessage message : messages) {
            messagesByKind
                    .computeIfAbsent(kind(message), _ -> new ArrayList<>())
                    .add(message);
        }
    }

    Map<Kind, List<TracedMessage>> messagesByKind() {
        return messagesByKind;
    }

    /** Returns the series of a message that is not a reply. */
    Series series(TracedMessage message) {
        return seriesByMessage.get(message);
    }

    boolean hasReply(TracedMessage message) {
        return repliesByRequest.containsKey(message);
    }

    private void link(TracedMessage message) {
        Content content = Content.of(message);
        Optional<TracedMessage> request = requestOf(message, content);
        if (request.isEmpty()) {
            Series series = seriesByKey.computeIfAbsent(new SeriesKey(message.type(), content), _ -> new Series());
            series.sends.add(message);
            seriesByMessage.put(message, series);
            lastByContent.put(content, message);
        } else {
            repliesByRequest.put(request.get(), message);
            Series series = series(request.get());
            series.replyArrival =
                    series.replyArrival.or(() -> message.deliveries().stream().findFirst());
        }
    }

    /**
     * An acknowledgement need not have {@code in_reply_to}. A message of another type counts too, if the handler sends
     * it back to the sender or, for processes, if it goes back with the same payload.
     */
    private Optional<TracedMessage> requestOf(TracedMessage message, Content content) {
        Optional<TracedMessage> trigger = message.sender().isPresent()
                ? message.sender().flatMap(TracedTask::message)
                : Optional.ofNullable(lastByContent.get(content.echo()));
        return message.request()
                .or(() -> trigger.filter(other ->
                        other.src().equals(message.dest()) && !other.type().equals(message.type())))
                .filter(seriesByMessage::containsKey);
    }

    private Kind kind(TracedMessage message) {
        if (canTraceValues && spread.isInformative(message)) {
            return Kind.NEW;
        }
        Series series = series(message);
        if (series == null) {
            return Kind.REPLY;
        }
        if (canTraceValues && hasReply(message) && spread.isInformative(repliesByRequest.get(message))) {
            return Kind.PULL;
        }
        if (canTraceValues && spread.values(message).isEmpty()) {
            return Kind.EMPTY;
        }
        if (series.sends.getFirst() == message) {
            return canTraceValues ? Kind.KNOWN : Kind.FIRST;
        }
        boolean hadReply = series.replyArrival
                .filter(arrival -> arrival.start() < message.sent())
                .isPresent();
        return hadReply ? Kind.RESENT_AFTER_REPLY : Kind.RESENT;
    }
}
