package site;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import site.Transcript.Message;

/**
 * Completes the messages of a diagram, so that the reader can follow each value back to the client that wrote it. An
 * explanation follows only one value, but a race needs two.
 */
final class Provenance {
    /** The shrinker renumbers the values that clients write as 701, 702 and so on. */
    private static final Pattern VALUE = Pattern.compile("\\b7\\d\\d\\b");

    private final List<Message> messages;

    /** @param messages all messages of the run, in the order in which they were sent */
    Provenance(List<Message> messages) {
        this.messages = messages;
    }

    /** Returns the selected messages and, recursively, those that led to them, in the order of the run. */
    List<Message> complete(Collection<Message> selected) {
        Set<Message> included = new HashSet<>();
        var pending = new ArrayDeque<>(selected);
        while (!pending.isEmpty()) {
            Message message = pending.remove();
            if (!included.contains(message)) {
                included.add(message);
                for (String value : values(message)) {
                    source(value, message).ifPresent(source -> pending.addAll(withReply(source)));
                }
                firstAttempt(message).ifPresent(pending::add);
            }
        }
        return messages.stream().filter(included::contains).toList();
    }

    private static List<String> values(Message message) {
        return VALUE.matcher(message.content())
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Returns the message that first brought the value to the sender of {@code later}. */
    private Optional<Message> source(String value, Message later) {
        return messages.stream()
                .filter(message -> message.to().equals(later.from()))
                .filter(message -> message.arrival() != null && message.arrival() <= later.departure())
                .filter(message -> values(message).contains(value))
                .min(Comparator.comparing(Message::arrival));
    }

    /** Returns the first transmission of a message that carries a value. It may have been lost or delayed. */
    private Optional<Message> firstAttempt(Message retry) {
        if (values(retry).isEmpty() || SpaceTime.isClient(retry.from()) || SpaceTime.isClient(retry.to())) {
            return Optional.empty();
        }
        return between(retry.from(), retry.to())
                .filter(message -> message.content().equals(retry.content()))
                .findFirst();
    }

    /** A client has one request open at a time, so the next message to it is the reply. */
    private List<Message> withReply(Message request) {
        if (!SpaceTime.isClient(request.from())) {
            return List.of(request);
        }
        Stream<Message> reply = between(request.to(), request.from())
                .filter(message -> message.departure() >= request.arrival())
                .limit(1);
        return Stream.concat(Stream.of(request), reply).toList();
    }

    private Stream<Message> between(String from, String to) {
        return messages.stream()
                .filter(message -> message.from().equals(from) && message.to().equals(to));
    }
}
