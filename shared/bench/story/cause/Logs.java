package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Whereabouts;
import bench.story.facts.Whereabouts.Stay;
import bench.story.facts.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** What became of a message that was sent to a log? */
final class Logs {
    private final Account account;
    private final List<Deed> evidence;
    private final Object message;
    private final Entry entry;
    private final String word;

    private Logs(Account account, Object message) {
        this.account = account;
        this.evidence = account.evidence();
        this.message = message;
        this.entry = Entry.of(account.anomaly().evidence().key(), message);
        this.word = entry.word();
    }

    static Optional<Diagnosis> of(Account account) {
        var message = account.anomaly().evidence().value();
        if (message == null || account.evidence().isEmpty()) return Optional.empty();
        var logs = new Logs(account, message);
        return switch (account.anomaly().type()) {
            case "lost-write", "unseen" -> logs.lost(logs.evidence.getFirst());
            case "phantom" -> logs.madeUp(logs.evidence.getLast());
            default -> Optional.empty();
        };
    }

    private static boolean isSend(Deed deed) {
        return deed.operation().invocation().f().equals("send");
    }

    private Optional<Diagnosis> lost(Deed send) {
        if (!isSend(send)) return Optional.empty();
        var kept = account.changes().stream()
                .filter(change -> entry.isBroughtBy(change) && account.isFor(change.task(), send))
                .toList();
        if (kept.isEmpty()) return notKept(send);
        if (kept.stream()
                .anyMatch(change ->
                        account.crashOf(change.node(), change.position()).isPresent()))
            return Optional.empty(); // what it had is gone
        var stays = Whereabouts.of(account, entry).stays();
        var holders = stays.stream()
                .filter(stay -> stay.taken() == null)
                .map(Stay::brought)
                .toList();
        if (holders.isEmpty())
            return stays.stream()
                    .max(Comparator.comparing(Stay::end))
                    .map(last -> Kept.takenOut(account, last.taken(), word).citing(send));
        return poll(send)
                .flatMap(poll -> leftOut(send, poll, holders))
                .or(() -> askedAnother(send, holders.getFirst()));
    }

    private Optional<Diagnosis> notKept(Deed send) {
        var carrying = account.letters().stream()
                .filter(letter -> letter.isBetweenServers()
                        && !letter.isAnswer()
                        && Words.mayMention(letter.body(), word)
                        && letter.task() != null
                        && account.isFor(letter.task(), send))
                .toList();
        if (carrying.isEmpty()) return Optional.empty();
        var last = carrying.getLast();
        var what = last.src() + " acknowledged " + word + ", but its \"" + Words.content(last.body()) + "\" to "
                + last.dest();
        if (carrying.stream().noneMatch(account::arrived))
            return Optional.of(new Diagnosis(
                            "acknowledged too early",
                            what + " never came there" + Words.at(last.place())
                                    + account.lossOf(last)
                                            .map(loss -> ": " + Words.clause(loss))
                                            .orElse("")
                                    + ".",
                            "Acknowledge a message only when whoever keeps it has said so; until then, send it again.")
                    .citing(send)
                    .citing(last));
        boolean isRefused = carrying.stream()
                .allMatch(letter -> account.answerTo(letter)
                        .filter(answer -> Words.isError(answer.body()))
                        .isPresent());
        return isRefused
                ? Optional.of(new Diagnosis(
                                "acknowledged what was refused",
                                what + " was refused" + Words.at(last.place()) + ".",
                                "Look at the answer: what was refused is not done, so try again until it is.")
                        .citing(send)
                        .citing(last))
                : Optional.empty();
    }

    /** A poll that should have had it. */
    private Optional<Deed> poll(Deed send) {
        if (evidence.size() > 1) return Optional.of(evidence.getLast());
        return account.deeds().stream()
                .filter(deed -> deed.isOk()
                        && deed.operation().invocation().f().equals("poll")
                        && deed.position() > send.endPosition()
                        && account.requests(deed).stream()
                                .anyMatch(request -> Words.mentions(request.body(), entry.key())))
                .reduce((earlier, later) -> later);
    }

    private Optional<Diagnosis> leftOut(Deed send, Deed poll, List<Change> holders) {
        var handler = account.handlers(poll).stream().findFirst();
        var answer = account.requests(poll).stream()
                .flatMap(request -> account.answerTo(request).stream())
                .findFirst();
        if (handler.isEmpty() || answer.isEmpty()) return Optional.empty();
        var other = sameWord(answer.get().body());
        if (other.isPresent())
            return Optional.of(new Diagnosis(
                            "another value",
                            poll.server() + " was sent " + Words.written(message) + " and gives " + other.get()
                                    + " instead" + account.at(handler.get()) + ".",
                            "A message may be any JSON value: keep it as it came.")
                    .citing(send, poll));
        return asked(handler.get(), poll)
                .flatMap(from -> holders.stream()
                        .filter(change -> change.node().equals(from.node()) && change.position() < from.position())
                        .findFirst()
                        .map(change -> Kept.fromOldAnswer(account, poll, change, word)
                                .orElseGet(() -> new Diagnosis(
                                                "left out",
                                                change.node() + " had " + word + " in " + change.field()
                                                        + Words.at(change.place()) + ", and its answer to \""
                                                        + Words.content(new Clues(account).excerpt(from.cause()))
                                                        + "\" left it out"
                                                        + account.at(from) + ".",
                                                "Compare, for this request, what the answer should be made of with"
                                                        + " what it is made of.")
                                        .citingAsRight(change.position()))
                                .citing(send, poll)));
    }

    /** The node that has it was polled, and asked only another one, which has not. */
    private Optional<Diagnosis> askedAnother(Deed send, Change kept) {
        return account.letters().stream()
                .filter(letter -> letter.src().equals(kept.node())
                        && letter.position() > kept.position()
                        && letter.isBetweenNodes()
                        && Words.mentions(letter.body(), entry.key())
                        && isOnlyQuestion(letter))
                .flatMap(letter -> hasAnother(letter, kept)
                        .or(() -> neverHad(letter, send, kept))
                        .map(diagnosis -> diagnosis.citing(send).citing(letter).citing(kept))
                        .stream())
                .reduce((earlier, later) -> later);
    }

    /** Whether a poll led to this one and to no other. */
    private boolean isOnlyQuestion(Letter letter) {
        return letter.isRequest()
                && account.deedOf(letter.task())
                        .filter(deed -> deed.isOk()
                                && deed.operation().invocation().f().equals("poll")
                                && account.questions(deed).equals(List.of(letter)))
                        .isPresent();
    }

    /** The one that is asked has another key of the question, and nothing of this one. */
    private Optional<Diagnosis> hasAnother(Letter question, Change kept) {
        var there = account.changes().stream()
                .filter(change -> change.node().equals(question.dest())
                        && Words.map(change.field()).equals(Words.map(kept.field())))
                .toList();
        if (there.stream().anyMatch(change -> Clues.isOf(change, entry.key()))) return Optional.empty();
        return there.stream()
                .filter(change -> !List.of().equals(change.after()) && Words.mentions(question.body(), change.key()))
                .findFirst()
                .map(other -> new Diagnosis(
                                "asked the owner of another key",
                                Kept.has(kept, word) + ", and when it was polled it asked only " + question.dest()
                                        + Words.at(question.place()) + ", which has " + other.field()
                                        + " and nothing of key " + entry.key() + ".",
                                "Where each key has an owner, one poll may need several: ask each for its own keys.")
                        .citing(other));
    }

    /** The sender's node could not bring it to the one that is asked, and kept it itself. */
    private Optional<Diagnosis> neverHad(Letter question, Deed send, Change kept) {
        var attempts = account.letters().stream()
                .filter(letter -> letter.src().equals(kept.node())
                        && letter.dest().equals(question.dest())
                        && letter.position() < kept.position()
                        && entry.isIn(letter)
                        && account.isFor(letter.task(), send))
                .toList();
        boolean isThere = account.changes().stream()
                .anyMatch(change -> change.node().equals(question.dest()) && entry.isIn(change));
        if (attempts.isEmpty() || isThere || attempts.stream().anyMatch(account::arrived)) return Optional.empty();
        var last = attempts.getLast();
        return Optional.of(new Diagnosis(
                        "kept where nobody asks",
                        kept.node() + " could not bring " + word + " to " + last.dest() + Words.at(last.place())
                                + ", put it in " + kept.field() + " of its own" + Words.at(kept.place())
                                + " and acknowledged it; polls ask " + last.dest() + Words.at(question.place()) + ".",
                        "Where one node has a log, a message is in it only when that one has said so: until then,"
                                + " answer with an error.")
                .citing(last));
    }

    /** Who made what a poll was answered with: the handler itself where it asked nobody, or the one that it asked. */
    private Optional<Task> asked(Task handler, Deed poll) {
        var questions = account.lettersBy(handler).stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer())
                .toList();
        if (questions.isEmpty()) return Optional.of(handler);
        if (questions.size() > 1) return Optional.empty();
        return account.arrivalsOf(questions.getFirst()).stream().findFirst().map(Facts.Arrival::task);
    }

    /** A value that reads the same and is another. */
    private Optional<String> sameWord(JsonNode value) {
        if (!value.isContainer()) {
            boolean another = value.asString("").equals(word) && value.isString() != (message instanceof String);
            return another ? Optional.of(value.toString()) : Optional.empty();
        }
        for (var element : value) {
            var found = sameWord(element);
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<Diagnosis> madeUp(Deed poll) {
        return account.changes().stream()
                .filter(entry::isBroughtBy)
                .filter(change -> change.position() < poll.endPosition())
                .filter(change ->
                        Words.number(change.after()) == null) // what is no more than a number may count something
                .findFirst()
                .map(change -> new Diagnosis(
                                "made up",
                                change.node() + " put " + word + ", which nobody had sent, in " + change.field()
                                        + Words.at(change.place()) + ".",
                                "What a client may see must come from a client: keep marks and free places apart.")
                        .citing(poll)
                        .citing(change));
    }
}
