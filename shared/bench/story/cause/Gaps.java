package bench.story.cause;

import bench.checker.kafka.KafkaAction;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Arrival;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Did a poll show what stands behind a place that was to be filled only later, or leave one out? */
final class Gaps {
    private static final Set<String> TYPES = Set.of("int-poll-skip", "poll-skip");
    private static final String ADVICE =
            "Return a message only when no earlier offset can still arrive, because a consumer never goes back.";

    private final Account account;
    private final String key;
    private final Deed poll;

    private Gaps(Account account, String key, Deed poll) {
        this.account = account;
        this.key = key;
        this.poll = poll;
    }

    static Optional<Diagnosis> of(Account account) {
        if (!TYPES.contains(account.anomaly().type()) || account.evidence().isEmpty()) return Optional.empty();
        var key = (String) account.anomaly().evidence().key();
        var gaps = new Gaps(account, key, account.evidence().getLast());
        return account.deeds().stream()
                .filter(gaps::isMissing)
                .flatMap(send -> gaps.inNode(send).or(() -> gaps.inStore(send)).stream())
                .findFirst();
    }

    /** Whether {@code deed} sent what the anomaly misses: at an offset between those of two messages that were polled in turn. */
    private boolean isMissing(Deed deed) {
        return deed.isOk()
                && deed.operation().action() instanceof KafkaAction.Send(var sent)
                && sent.key().equals(key)
                && sent.offset() != null
                && sent.offset() > before()
                && sent.offset() < after();
    }

    /** The offset of the message that showed the gap. */
    private long after() {
        var value = account.anomaly().evidence().value();
        return Clues.polled(poll, key).stream()
                .filter(entry -> entry.message().equals(value))
                .mapToLong(KafkaAction.Entry::offset)
                .findFirst()
                .orElse(Long.MIN_VALUE);
    }

    /** The offset of the one polled right before it. */
    private long before() {
        long after = after();
        return account.evidence().stream()
                .flatMap(deed -> Clues.polled(deed, key).stream())
                .mapToLong(KafkaAction.Entry::offset)
                .filter(offset -> offset < after)
                .max()
                .orElse(Long.MAX_VALUE);
    }

    private static String message(Deed send) {
        return Words.json(((KafkaAction.Send) send.operation().action()).value().message());
    }

    private static long offset(Deed send) {
        return ((KafkaAction.Send) send.operation().action()).value().offset();
    }

    /** The node that was polled got the message only when it had shown those behind it. */
    private Optional<Diagnosis> inNode(Deed send) {
        var word = message(send);
        var handlers = account.handlers(poll).stream() // of the poll, not of the commit that may follow it
                .filter(task -> task.cause().type().equals("poll"))
                .toList();
        if (handlers.size() != 1) return Optional.empty();
        var answering = answering(handlers.getFirst());
        if (answering.isEmpty()) return Optional.empty();
        var handler = answering.get();
        var server = handler.node();
        var comings = account.changes().stream()
                .filter(change -> Clues.isOf(change, key) && Words.brings(change, word))
                .toList();
        var there =
                comings.stream().filter(change -> change.node().equals(server)).findFirst();
        if (there.isEmpty())
            return comings.stream()
                    .flatMap(kept -> leftOut(kept, word, handler).stream())
                    .findFirst()
                    .map(diagnosis -> diagnosis.citing(send, poll));
        if (there.get().position() < handler.position())
            return takenForIndex(send, there.get(), handler)
                    .or(() -> hadIt(there.get(), word, handler))
                    .map(diagnosis -> diagnosis.citing(send, poll));
        var next = Words.json(account.anomaly().evidence().value());
        var nextThere = account.changes().stream()
                .filter(change -> change.node().equals(server)
                        && Clues.isOf(change, key)
                        && Words.brings(change, next)
                        && change.position() < poll.endPosition())
                .findFirst();
        return nextThere.map(shown -> (send.position() > poll.endPosition() && isAsTold()
                        ? placedBefore(send, word, server, next)
                        : tell(server + " returned " + next + " of key " + key + " while " + word
                                + ", which has a lower offset, was still in flight. It arrived at "
                                + Words.time(account.sinceStart(there.get().nanos()))
                                + Words.at(there.get().place())
                                + ", after the consumer had passed its offset."))
                .citing(send, poll)
                .citingAsRight(shown.position())
                .citing(there.get()));
    }

    /** Whether the message that showed the gap stands where its sender was told. */
    private boolean isAsTold() {
        return account.deeds().stream()
                .anyMatch(deed -> deed.isOk()
                        && deed.operation().action() instanceof KafkaAction.Send(var sent)
                        && sent.key().equals(key)
                        && sent.message().equals(account.anomaly().evidence().value())
                        && sent.offset() == after());
    }

    /** It was sent only when what stands behind it had been shown. */
    private Diagnosis placedBefore(Deed send, String word, String server, String next) {
        return new Diagnosis(
                "placed before what was shown",
                server + " had shown " + next + " of key " + key + " at offset " + after() + " when " + send.server()
                        + " was sent " + word + ", and " + send.server() + " gave it "
                        + offset(send)
                        + account.at(account.handlers(send).getFirst())
                        + ": who polled in between has passed that place.",
                "Whoever gives out an offset must know of all that were shown, and go beyond them.");
    }

    /** The node that was polled had asked the one that had the message, and the answer was without it. */
    private Optional<Diagnosis> leftOut(Change kept, String word, Task handler) {
        return account.letters().stream()
                .filter(letter -> letter.src().equals(handler.node())
                        && letter.dest().equals(kept.node())
                        && letter.isRequest()
                        && account.isAnsweredBefore(letter, handler.position()))
                .filter(letter -> account.answerTo(letter)
                        .filter(answer -> answer.position() > kept.position()
                                && !Words.isError(answer.body())
                                && Words.bringsThings(answer.body())
                                && !Words.mentions(answer.body(), word))
                        .isPresent())
                .findFirst()
                .map(letter -> new Diagnosis(
                                "left out",
                                handler.node() + " asked " + kept.node() + " for \""
                                        + Words.content(new Clues(account).excerpt(letter))
                                        + "\""
                                        + Words.at(letter.place()) + ", and the answer was without " + word + ", which "
                                        + kept.node() + " had in " + kept.field() + Words.at(kept.place()) + ".",
                                "Who asks for what comes after a place must have all before it, and who answers must"
                                        + " not put anything there any more.")
                        .citing(letter)
                        .citing(kept));
    }

    /** The node had the message before it was asked: it left it out, or has lost it since. */
    private Optional<Diagnosis> hadIt(Change kept, String word, Task handler) {
        return Kept.leftOut(account, kept, word, handler)
                .or(() -> account.changes().stream()
                        .filter(change -> change.position() > kept.position()
                                && change.position() < handler.position()
                                && change.node().equals(kept.node())
                                && change.field().equals(kept.field())
                                && !Words.carries(change.after(), word))
                        .findFirst()
                        .map(change -> Kept.takenOut(account, change, word)));
    }

    /** The answer begins with the element of a list that has the offset for its index, and not with what stands at the offset. */
    private Optional<Diagnosis> takenForIndex(Deed send, Change kept, Task handler) {
        var log = account.changes().stream()
                .filter(change -> change.position() < handler.position()
                        && change.node().equals(kept.node())
                        && change.field().equals(kept.field()))
                .reduce((earlier, later) -> later)
                .map(change -> change.after() instanceof List<?> list ? list : List.of())
                .orElse(List.of());
        var shown = Clues.polled(poll, key).stream()
                .findFirst()
                .map(entry -> Words.json(entry.message()))
                .orElse("");
        int first = index(log, shown);
        int missing = index(log, message(send));
        long offset = offset(send);
        boolean isAskedFor =
                Words.leaves(new Clues(account).about(handler.cause())).toList().equals(List.of(String.valueOf(first)));
        if (!isAskedFor || missing < 0 || missing >= first || offset < first) return Optional.empty();
        return Optional.of(new Diagnosis(
                        "offset taken for an index",
                        kept.node() + " was asked for what stands from offset " + first + " on, and answered"
                                + account.at(handler) + " with element " + first + " of " + kept.field()
                                + " and those behind it; " + message(send) + ", at offset " + offset + ", is element "
                                + missing + ".",
                        "An offset is an index only in a log without gaps: look for the offset itself.")
                .citing(kept));
    }

    private static int index(List<?> log, String word) {
        return IntStream.range(0, log.size())
                .filter(i -> Words.carries(log.get(i), word))
                .findFirst()
                .orElse(-1);
    }

    /** Who made the answer: the handler of the poll where it asked nobody, or the one node that it asked. */
    private Optional<Task> answering(Task handler) {
        var asked = account.lettersBy(handler).stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer())
                .toList();
        if (asked.isEmpty()) return Optional.of(handler);
        return asked.size() == 1 && Facts.isNode(asked.getFirst().dest())
                ? account.arrivalsOf(asked.getFirst()).stream().findFirst().map(Arrival::task)
                : Optional.empty();
    }

    /** The poll found nothing at the message's place in a store, and answered with what is behind it. */
    private Optional<Diagnosis> inStore(Deed send) {
        var word = message(send);
        for (var written : account.letters()) {
            if (!isStep(written, "write", send) || !Words.mentions(written.body(), word)) continue;
            for (var read : account.letters())
                if (isStep(read, "read", poll)
                        && read.dest().equals(written.dest())
                        && read.body().path("key").equals(written.body().path("key"))
                        && findsNothing(read, written)) return Optional.of(inStore(send, word, read, written));
        }
        return Optional.empty();
    }

    private boolean isStep(Letter letter, String type, Deed deed) {
        return letter.type().equals(type)
                && letter.isBetweenServers()
                && !Facts.isNode(letter.dest())
                && letter.task() != null
                && account.isFor(letter.task(), deed);
    }

    private boolean findsNothing(Letter read, Letter written) {
        return account.answerTo(read)
                .filter(answer -> Words.isError(answer.body()))
                .filter(answer -> account.arrivalsOf(written).stream()
                        .anyMatch(arrival -> arrival.position() > answer.position()))
                .isPresent();
    }

    private Diagnosis inStore(Deed send, String word, Letter read, Letter written) {
        var place = Words.value(written.body().path("key"));
        return tell(poll.server() + " found nothing at " + place + " in " + read.dest() + Words.at(read.place())
                        + " and showed what is behind it; " + written.src() + ", which had taken that place, wrote "
                        + word + " there only then" + Words.at(written.place()) + ".")
                .citing(send, poll)
                .citing(read, written);
    }

    private static Diagnosis tell(String why) {
        return new Diagnosis("polled past a gap", why, ADVICE);
    }
}
