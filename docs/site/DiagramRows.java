package site;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import site.RecordedRun.Message;
import text.Durations;
import tools.jackson.databind.JsonNode;

/**
 * The rows of an explanation's trace, with what a diagram needs besides their words: when each message arrived. A reply
 * that shares its request's row gets its own if the replier did something else first.
 */
final class DiagramRows {
    /** The report stores times in whole microseconds. */
    static final double SAME_MILLIS = 0.001;

    private static final Pattern REPLY = Pattern.compile("(?:^|; )\\S+ (?:replies|returns) .*");
    private static final Pattern SOURCE_LINE = Pattern.compile("line \\d+|\\S+\\.java:\\d+");

    enum Emphasis {
        UNMARKED,
        MARKED,
        CULPRIT
    }

    /**
     * @param actor the sender of a message, or the node that takes a step. It is empty for a fault.
     * @param reply how to draw the reply that the note describes, if it describes one
     */
    record Row(
            double millis,
            String time,
            String actor,
            Optional<Message> message,
            String text,
            String note,
            Emphasis emphasis,
            Optional<Emphasis> reply) {
        /** A fault concerns everyone. */
        boolean concerns(String endpoint) {
            return actor.isEmpty()
                    || actor.equals(endpoint)
                    || message.filter(each -> each.to().equals(endpoint)).isPresent();
        }
    }

    private final RecordedRun run;
    private final Set<Integer> culprits;

    private DiagramRows(JsonNode report, RecordedRun run) {
        this.run = run;
        this.culprits = report.at("/explanation/culprits")
                .valueStream()
                .map(JsonNode::intValue)
                .collect(Collectors.toSet());
    }

    static List<Row> of(JsonNode report, RecordedRun run) {
        var reader = new DiagramRows(report, run);
        List<Row> rows = report.at("/explanation/timeline")
                .valueStream()
                .filter(line -> line.hasNonNull("timeMs"))
                .map(reader::row)
                .toList();
        var withReplies = new ArrayList<Row>();
        rows.forEach(row -> withReplies.addAll(reader.withReply(row, rows)));
        withReplies.sort(Comparator.comparing(Row::millis));
        return withReplies;
    }

    private Row row(JsonNode line) {
        double millis = line.get("timeMs").doubleValue();
        String who = line.get("who").stringValue();
        String text = line.get("what").stringValue();
        String note = line.get("note").stringValue();
        Optional<Message> message = run.messages().stream()
                .filter(each -> who.equals(each.from() + " -> " + each.to()) && text.equals(each.content()))
                .filter(each -> each.departure() - SAME_MILLIS <= millis && millis <= each.end() + SAME_MILLIS)
                .reduce((_, later) -> later);
        int mark = line.get("event").intValue();
        Optional<Emphasis> reply = message.filter(_ -> REPLY.matcher(note).find())
                .flatMap(run::replyTo)
                .map(each -> emphasis(each.event(), mark));
        return new Row(
                millis,
                line.get("time").stringValue(),
                message.map(Message::from).orElse(who),
                message,
                text,
                SOURCE_LINE.matcher(note).matches() ? "" : note,
                emphasis(message.map(Message::event).orElse(mark), mark),
                reply);
    }

    private Emphasis emphasis(int event, int mark) {
        if (culprits.contains(event)) {
            return Emphasis.CULPRIT;
        }
        return mark >= 0 ? Emphasis.MARKED : Emphasis.UNMARKED;
    }

    private List<Row> withReply(Row request, List<Row> rows) {
        Optional<Message> later = request.reply()
                .flatMap(_ -> run.replyTo(request.message().orElseThrow()))
                .filter(reply -> rows.stream()
                        .anyMatch(other -> other.concerns(reply.from())
                                && other.millis() > request.millis()
                                && other.millis() < reply.departure() - SAME_MILLIS));
        if (later.isEmpty() || request.note().contains(" times, ")) {
            return List.of(request);
        }
        Message reply = later.get();
        Matcher words = REPLY.matcher(request.note());
        return List.of(
                new Row(
                        request.millis(),
                        request.time(),
                        request.actor(),
                        request.message(),
                        request.text(),
                        words.replaceFirst(""),
                        request.emphasis(),
                        Optional.empty()),
                new Row(
                        reply.departure() + SAME_MILLIS,
                        Durations.rounded(Math.round(reply.departure() * 1e6)),
                        reply.from(),
                        later,
                        reply.content(),
                        "",
                        request.reply().orElseThrow(),
                        Optional.empty()));
    }
}
