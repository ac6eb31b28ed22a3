package site;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import site.RecordedRun.Change;
import site.RecordedRun.Fault;
import site.RecordedRun.Message;
import tools.jackson.databind.JsonNode;

/**
 * Chooses the events that the diagram of a failure shows: those that its explanation marks, and enough others to follow each
 * value back to the client that wrote it. An explanation follows only one value, but a race needs two.
 */
final class FailureExcerpt {
    /** The shrinker renumbers the values that clients write as 701, 702 and so on. */
    private static final Pattern VALUE = Pattern.compile("\\b7\\d\\d\\b");

    private final RecordedRun run;
    private final Map<Integer, String> timeline = new HashMap<>();
    private final Set<Integer> culprits = new HashSet<>();

    /** The timeline's events that happen within a node. */
    private final List<RecordedRun.Event> localEvents;

    FailureExcerpt(JsonNode report) {
        run = RecordedRun.of(report);
        for (JsonNode line : report.at("/explanation/timeline")) {
            timeline.put(line.get("event").intValue(), line.get("what").stringValue());
        }
        report.at("/explanation/culprits").forEach(event -> culprits.add(event.intValue()));
        localEvents = timeline.keySet().stream()
                .filter(index -> index >= 0)
                .map(index -> new RecordedRun.Event(report, index))
                .filter(event ->
                        !event.kind().equals("SEND") && event.endpoint().matches("n\\d+"))
                .toList();
    }

    boolean isCulprit(int event) {
        return culprits.contains(event);
    }

    List<Fault> faults() {
        return run.faults();
    }

    /** Returns the nodes that need a line even if they send and receive nothing. */
    List<String> nodes() {
        return localEvents.stream().map(RecordedRun.Event::endpoint).toList();
    }

    List<Change> changes() {
        return run.changes().stream()
                .filter(change -> timeline.containsKey(change.event()) || isCulprit(change.event()))
                .toList();
    }

    String describe(Change change) {
        String effect = change.value().map(value -> " becomes " + value).orElse(" changes");
        return timeline.getOrDefault(change.event(), change.field() + effect);
    }

    /** Returns the explanation's messages and, recursively, those that led to them, in the order of the run. */
    List<Message> messages() {
        var included = new HashSet<Message>();
        var pending = new ArrayDeque<>(explained());
        while (!pending.isEmpty()) {
            Message message = pending.remove();
            boolean isNew = included.add(message);
            if (isNew) {
                values(message).forEach(value -> pending.addAll(source(value, message)));
                firstAttempt(message).ifPresent(pending::add);
                if (message.request() >= 0 && !RecordedRun.isClient(message.to())) {
                    pending.add(run.messages().get(message.request()));
                }
            }
        }
        return run.messages().stream()
                .filter(included::contains)
                .filter(message -> !message.from().equals(message.to())) // An arrow needs two lines.
                .toList();
    }

    private List<Message> explained() {
        var messages = new ArrayList<Message>();
        for (Message message : run.messages()) {
            if (timeline.containsKey(message.event())) {
                messages.addAll(withReply(message));
            } else if (isCulprit(message.event())) {
                messages.add(message);
            }
        }
        localEvents.forEach(event -> messages.addAll(arriving(event.endpoint(), event.time())));
        for (Change change : changes()) {
            if (isCulprit(change.event()) && change.value().isPresent()) {
                overwritten(change).ifPresent(old -> messages.addAll(arriving(old.node(), old.time())));
            }
        }
        return messages;
    }

    private List<Message> arriving(String node, double time) {
        return run.messages().stream()
                .filter(message -> message.wasDeliveredTo(node) && message.end() == time)
                .toList();
    }

    private Optional<Change> overwritten(Change change) {
        return run.changes().reversed().stream()
                .filter(old -> old.node().equals(change.node()) && old.field().equals(change.field()))
                .filter(old -> old.time() < change.time())
                .findFirst();
    }

    private static List<String> values(Message message) {
        return VALUE.matcher(message.content())
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Returns the message that first brought the value to the sender of {@code later}, and a client's reply. */
    private List<Message> source(String value, Message later) {
        return run.messages().stream()
                .filter(message -> message.wasDeliveredTo(later.from()) && message.end() <= later.departure())
                .filter(message -> values(message).contains(value))
                .min(Comparator.comparing(Message::end))
                .map(first -> RecordedRun.isClient(first.from()) ? withReply(first) : List.of(first))
                .orElse(List.of());
    }

    /** Returns the first transmission of a message that carries a value. It may have been lost or delayed. */
    private Optional<Message> firstAttempt(Message retry) {
        if (values(retry).isEmpty() || RecordedRun.isClient(retry.from()) || RecordedRun.isClient(retry.to())) {
            return Optional.empty();
        }
        return run.messages().stream()
                .filter(message ->
                        message.from().equals(retry.from()) && message.to().equals(retry.to()))
                .filter(message -> message.content().equals(retry.content()))
                .findFirst();
    }

    private List<Message> withReply(Message request) {
        return Stream.concat(Stream.of(request), run.repliesTo(request).limit(1))
                .toList();
    }
}
