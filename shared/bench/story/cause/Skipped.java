package bench.story.cause;

import bench.checker.kafka.KafkaAction;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Loss;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Was a node never told of something, since whoever had it waited for that node, or had taken it out of those to be told? */
final class Skipped {
    private Skipped() {}

    private static final String KEEP =
            "What comes while a peer is slow is for that peer too: keep it, and send it afterwards.";

    static final Set<String> OF_LOGS =
            Set.of("poll-skip", "nonmonotonic-poll", "int-poll-skip", "int-nonmonotonic-poll");

    static Optional<Diagnosis> of(Account account) {
        var value = account.anomaly().evidence().value();
        if (account.anomaly().type().equals("lost") && value != null)
            return of(account, account.evidence().getFirst(), Words.json(value));
        if (!new Clues(account).isOneOf(OF_LOGS)) return Optional.empty();
        var key = account.anomaly().evidence().key();
        return account.deeds().stream()
                .filter(deed -> deed.isOk() && isPassedOver(account, deed, key))
                .flatMap(deed -> Clues.written(deed, key).stream()
                        .flatMap(message -> of(account, deed, Words.json(message)).stream()))
                .findFirst();
    }

    /** Whether the node that was polled showed what stands behind it: else it may only be to come. */
    static boolean isPassedOver(Account account, Deed send, Object key) {
        var reader = account.evidence().getLast().server();
        return send.operation().action() instanceof KafkaAction.Send(var sent)
                && sent.offset() != null
                && account.deeds().stream()
                        .filter(poll -> poll.server().equals(reader))
                        .flatMap(poll -> Clues.polled(poll, key).stream())
                        .anyMatch(entry -> entry.offset() > sent.offset());
    }

    private static Optional<Diagnosis> of(Account account, Deed told, String word) {
        var reader = account.evidence().getLast().server();
        var clues = new Clues(account);
        boolean mayBeSent = account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && letter.dest().equals(reader))
                .anyMatch(letter -> Words.mentions(letter.body(), word) || clues.mayEncode(letter, word));
        if (mayBeSent || told.server().equals(reader)) return Optional.empty();
        return setAside(account, told, reader)
                .map(change -> givenUp(account, told, word, reader, change)
                        .orElseGet(() -> tell(account, told, word, reader, change)))
                .or(() -> account.awaits().stream()
                        .filter(await ->
                                await.task().node().equals(told.server()) && await.contains(heardAt(account, told)))
                        .flatMap(await -> asked(account, await, reader, told).stream())
                        .findFirst()
                        .map(letter -> cleared(account, told, word, letter).orElseGet(() -> tell(told, word, letter))));
    }

    /**
     * By which the node that was told had put {@code reader} among others by itself, or taken it out of those to be told, and had
     * not taken that back by then.
     */
    private static Optional<Change> setAside(Account account, Deed told, String reader) {
        return account.changes().stream()
                .filter(change -> change.node().equals(told.server()) && change.position() < told.position())
                .filter(change -> Words.gained(change).contains(reader)
                                && (change.task().isOfTime() && isAfterSilence(account, change, reader)
                                        || unanswered(account, change, reader).isPresent()
                                                && isHeeded(account, change, told))
                        || isTakenOut(account, change, reader))
                .filter(change -> account.changes().stream()
                        .noneMatch(later -> later.position() > change.position()
                                && later.position() < told.position()
                                && later.node().equals(change.node())
                                && later.field().equals(change.field())
                                && Words.holds(later.after(), reader) != Words.holds(change.after(), reader)))
                .findFirst();
    }

    /** What {@code reader} had just left without an answer when the task made this change. */
    private static Optional<Letter> unanswered(Account account, Change change, String reader) {
        return account.lettersBy(change.task()).stream()
                .filter(letter -> letter.dest().equals(reader) && letter.position() < change.position())
                .reduce((earlier, later) -> later)
                .filter(letter -> account.gaveUp(letter)
                        .filter(await -> await.endPosition() < change.position())
                        .isPresent());
    }

    /** Whether somebody looked at the field who could have passed {@code told} on: its handler, or a timer after it. */
    private static boolean isHeeded(Account account, Change change, Deed told) {
        var later = Stream.concat(
                account.tasks().stream().filter(task -> task.position() > told.position()),
                account.awaits().stream()
                        .filter(await -> await.position() > told.position())
                        .map(Await::task));
        var timers = later.filter(task -> task.cause() == null && task.node().equals(told.server()));
        return Stream.concat(account.handlers(told).stream(), timers).anyMatch(task -> account.looksAt(task, change));
    }

    /** Whether it had been there from the beginning, in a list of who is told: what comes and goes in a list may be work. */
    private static boolean isTakenOut(Account account, Change change, String reader) {
        int begun = account.deeds().getFirst().position();
        return change.before() instanceof List<?>
                && Words.dropped(change, reader)
                && tellsWhoIsTold(account, change.field())
                && account.changes().stream()
                        .noneMatch(earlier -> earlier.position() > begun
                                && earlier.position() < change.position()
                                && earlier.node().equals(change.node())
                                && earlier.field().equals(change.field())
                                && Words.gained(earlier).contains(reader));
    }

    /** Whether all that was told of what clients wrote went to somebody who stood in the sender's {@code field} then. */
    private static boolean tellsWhoIsTold(Account account, String field) {
        var clues = new Clues(account);
        var telling = account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && !letter.isAnswer())
                .filter(letter -> Words.leaves(letter.body()).anyMatch(clues::isWritten))
                .toList();
        return !telling.isEmpty()
                && telling.stream()
                        .allMatch(letter -> account.changes().stream()
                                .filter(change -> change.position() < letter.position()
                                        && change.node().equals(letter.src())
                                        && change.field().equals(field))
                                .reduce((earlier, later) -> later)
                                .filter(change -> Words.holds(change.after(), letter.dest()))
                                .isPresent());
    }

    /** Whether a message between the two was lost before that: else it may be a list of those who are well. */
    private static boolean isAfterSilence(Account account, Change change, String reader) {
        return account.losses().stream()
                .filter(loss -> loss.position() < change.position())
                .map(Loss::letter)
                .anyMatch(lost -> lost.src().equals(reader) && lost.dest().equals(change.node())
                        || lost.src().equals(change.node()) && lost.dest().equals(reader));
    }

    /** It was put among others for an answer that did not come, and stayed there. */
    private static Optional<Diagnosis> givenUp(Account account, Deed told, String word, String reader, Change change) {
        boolean isForEver =
                Words.holds(change.after(), reader) && new Clues(account).isKept(change, reader, Integer.MAX_VALUE);
        return unanswered(account, change, reader)
                .filter(letter -> isForEver)
                .map(letter -> new Diagnosis(
                                "taken for dead",
                                told.server() + " did not send " + word + " to " + reader
                                        + ": when an answer did not come in time it had put " + reader + " in "
                                        + change.field() + Words.at(change.place())
                                        + ", and it never took it out again.",
                                "Who does not answer may only be slow or cut off: go on trying, and tell it what it"
                                        + " has missed.")
                        .citing(told)
                        .citing(letter)
                        .citing(change));
    }

    private static Diagnosis tell(Account account, Deed told, String word, String reader, Change change) {
        boolean isTakenOut = !Words.holds(change.after(), reader);
        return new Diagnosis(
                        isTakenOut ? "no longer told" : "left out for a while",
                        told.server() + " did not send " + word + " to " + reader + ": it had "
                                + (isTakenOut ? "taken " + reader + " out of " : "put " + reader + " in ")
                                + change.field() + " at " + Words.time(account.sinceStart(change.nanos()))
                                + Words.at(change.place()) + (isTakenOut ? ", and never put it back." : "."),
                        isTakenOut
                                ? "Who is left out of one message still needs the others: do not take it from the list"
                                        + " that tells who is to be told."
                                : KEEP)
                .citing(told)
                .citing(change)
                .citing(Stream.ofNullable(change.task().cause())
                        .map(Letter::position)
                        .toList());
    }

    /** When the node began to handle it. */
    private static int heardAt(Account account, Deed told) {
        return account.handlers(told).stream().findFirst().map(Task::position).orElse(told.position());
    }

    /** What the task had asked of {@code reader} last, if that was not answered yet when the node heard {@code told}. */
    private static Optional<Letter> asked(Account account, Await await, String reader, Deed told) {
        return account.lettersBy(await.task()).stream()
                .filter(letter -> letter.dest().equals(reader) && letter.position() < await.position())
                .reduce((earlier, later) -> later)
                .filter(letter -> !account.isAnsweredBefore(letter, heardAt(account, told)))
                .filter(letter -> !bringsThings(account, letter.type()));
    }

    /** Whether answers to such a question bring something: then it asks for what others have, and tells nothing. */
    private static boolean bringsThings(Account account, String type) {
        return account.letters().stream()
                .filter(letter -> letter.type().equals(type))
                .flatMap(letter -> account.answerTo(letter).stream())
                .anyMatch(answer -> Words.bringsThings(answer.body()));
    }

    /** The task that had waited went on to take it out, along with what it had sent. */
    private static Optional<Diagnosis> cleared(Account account, Deed told, String word, Letter letter) {
        return account.changesBy(letter.task()).stream()
                .filter(change -> change.position() > heardAt(account, told)
                        && Words.carries(change.before(), word)
                        && !Words.carries(change.after(), word))
                .findFirst()
                .map(change -> new Diagnosis(
                                "cleared after an await",
                                meanwhile(told, word, letter) + "; then it took " + word + " out of " + change.field()
                                        + Words.at(change.place()) + ", though it had not sent it there.",
                                "More may come during an await: afterwards take out only what was sent.")
                        .citing(told)
                        .citing(letter)
                        .citing(change));
    }

    private static Diagnosis tell(Deed told, String word, Letter letter) {
        return new Diagnosis(
                        "skipped while waiting", meanwhile(told, word, letter) + ", and never sent it there.", KEEP)
                .citing(told)
                .citing(letter);
    }

    private static String meanwhile(Deed told, String word, Letter letter) {
        return told.server() + " was told " + word + " while it waited for " + letter.dest() + "'s answer to \""
                + Words.content(letter.body()) + "\"" + Words.at(letter.place());
    }
}
