package bench.story.cause;

import bench.checker.kafka.KafkaAction;
import bench.checker.txn.MicroOp;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Arrival;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Did a node never learn what another has acknowledged? */
final class NotTold {
    private static final String KEEP =
            "Forget what is to be told only when the one to be told has acknowledged exactly that.";

    private final Account account;
    private final Deed told;
    private final String reader;
    private final Entry entry;
    private final String word; // its value
    private final Asked asked;

    private NotTold(Account account, Deed told, String reader, Object key, Object value) {
        this.account = account;
        this.told = told;
        this.reader = reader;
        this.entry = Entry.of(key, value);
        this.word = entry.word();
        this.asked = new Asked(account, told, reader, entry);
    }

    static Optional<Diagnosis> of(Account account) {
        var evidence = account.evidence();
        var value = account.anomaly().evidence().value();
        return switch (account.anomaly().type()) {
            case "lost" ->
                evidence.size() < 2 || value == null
                        ? Optional.empty()
                        : new NotTold(
                                        account,
                                        evidence.getFirst(),
                                        evidence.getLast().server(),
                                        null,
                                        value)
                                .diagnose();
            case "lost-write", "unseen" -> notTaken(account);
            case "diverged" -> ofLogs(account).or(() -> ofTransactions(account));
            default -> new Clues(account).isOneOf(Skipped.OF_LOGS) ? ofLog(account) : Optional.empty();
        };
    }

    /** A message was passed on to another node, which did nothing for it, and nobody else has it. */
    private static Optional<Diagnosis> notTaken(Account account) {
        var value = account.anomaly().evidence().value();
        if (value == null) return Optional.empty();
        var key = account.anomaly().evidence().key();
        var entry = Entry.of(key, value);
        var told = account.evidence().getFirst();
        boolean isKept = account.changes().stream().anyMatch(entry::isIn)
                || account.letters().stream()
                        .anyMatch(
                                letter -> letter.isBetweenServers() && !letter.isBetweenNodes() && entry.isIn(letter));
        if (isKept) return Optional.empty();
        return account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && !letter.isAnswer() && entry.isIn(letter))
                .filter(letter -> letter.position() > told.position())
                .flatMap(letter -> account.arrivalsOf(letter).stream())
                .filter(arrival -> account.lettersBy(arrival.task()).stream().allMatch(Letter::isAnswer))
                .findFirst()
                .flatMap(arrival -> new NotTold(account, told, arrival.task().node(), key, value).notTaken(arrival));
    }

    /** It has kept others that came so: else we may not see where it keeps them. */
    private Optional<Diagnosis> notTaken(Arrival arrival) {
        return before(arrival.task()).isEmpty()
                ? Optional.empty()
                : Optional.of(notKept(arrival.letter(), arrival.task(), " and did not keep it"));
    }

    /** The value is the message that one final poll had and another had not. */
    private static Optional<Diagnosis> ofLogs(Account account) {
        var value = account.anomaly().evidence().value();
        var reader = account.evidence().getLast().server();
        return account.deeds().stream()
                .filter(deed -> value != null
                        && deed.operation().action() instanceof KafkaAction.Send(var sent)
                        && value.equals(sent.message()))
                .findFirst()
                .flatMap(sent -> new NotTold(account, sent, reader, null, value).diagnose());
    }

    /** One final read saw a write of its own node that the other, at another node, did not. */
    private static Optional<Diagnosis> ofTransactions(Account account) {
        var key = account.anomaly().evidence().key();
        var reads = account.evidence();
        return Stream.of(reads, reads.reversed())
                .flatMap(pair -> missing(account, key, pair.getFirst(), pair.getLast()).stream())
                .findFirst();
    }

    /** The node of {@code answering} had been sent what {@code told} wrote, and never had it. */
    static Optional<Diagnosis> of(Account account, Deed told, Task answering, MicroOp write) {
        var rule = new NotTold(account, told, answering.node(), write.key(), write.value());
        if (rule.isKeptBy(answering.node())) return Optional.empty();
        return account.letters().stream()
                .filter(letter -> letter.dest().equals(answering.node()) && letter.isBetweenNodes())
                .filter(letter -> rule.entry.isIn(letter) && account.arrivedBefore(letter, answering.position()))
                .findFirst()
                .flatMap(rule::notKept);
    }

    private static Optional<Diagnosis> missing(Account account, Object key, Deed seeing, Deed missing) {
        var seen = Clues.seen(seeing, key);
        seen.removeAll(Clues.seen(missing, key));
        return account.deeds().stream()
                .filter(deed -> deed.isOk() && !deed.server().equals(missing.server()))
                .flatMap(deed -> Clues.written(deed, key).stream()
                        .filter(seen::contains)
                        .map(value -> new NotTold(account, deed, missing.server(), key, value)))
                .flatMap(write -> (Clues.seen(missing, key).isEmpty()
                                ? write.diagnose()
                                : write.forgotten(List.of())
                                        .or(write::lostOnTheWay)
                                        .or(write::toldNobody))
                        .stream())
                .findFirst();
    }

    /** A message of the log was sent to the one that was polled, and was lost on the way. */
    private static Optional<Diagnosis> ofLog(Account account) {
        var reader = account.evidence().getLast().server();
        return account.deeds().stream()
                .filter(deed -> deed.isOk() && !deed.server().equals(reader))
                .flatMap(
                        deed -> Clues.written(deed, account.anomaly().evidence().key()).stream()
                                .map(message -> new NotTold(account, deed, reader, null, message))
                                .flatMap(message -> message.lostOnTheWay().stream()))
                .findFirst();
    }

    private Optional<Diagnosis> lostOnTheWay() {
        var toReader = account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && letter.dest().equals(reader) && entry.isIn(letter))
                .toList();
        boolean isLost = !toReader.isEmpty() && toReader.stream().noneMatch(account::arrived);
        return isLost ? Optional.of(Undelivered.tell(account, told, entry, toReader)) : Optional.empty();
    }

    /** Whether who had it was asked for something since, and gave it: then that should have been in the answer. */
    private boolean mayHaveTold(Letter answer) {
        return answer.src().equals(told.server())
                && answer.position() > told.endPosition()
                && Words.bringsThings(answer.body());
    }

    private Optional<Diagnosis> toldNobody() {
        boolean isTold = account.letters().stream()
                .filter(Letter::isBetweenNodes)
                .anyMatch(letter -> entry.isIn(letter) || letter.isAnswer() && mayHaveTold(letter));
        return isTold ? Optional.empty() : NeverSent.of(account, told, reader, entry, List.of());
    }

    private Optional<Diagnosis> diagnose() {
        if (told.server().equals(reader)) return isKeptBy(reader) ? noLonger() : lostOnTheWay();
        var carrying = account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && entry.isIn(letter) && !isQuestion(letter))
                .toList();
        var toReader =
                carrying.stream().filter(letter -> letter.dest().equals(reader)).toList();
        var arrived = toReader.stream().filter(account::arrived).findFirst();
        if (arrived.isPresent()) return notKept(arrived.get());
        if (!toReader.isEmpty())
            return leftOut()
                    .or(() -> forgotten(toReader))
                    .or(() -> Replaced.of(account, told, reader, entry, toReader))
                    .or(() -> Optional.of(Undelivered.tell(account, told, entry, toReader)));
        return forgotten(toReader)
                .or(this::leftOut)
                .or(asked::byName)
                .or(() -> NeverSent.of(account, told, reader, entry, carrying));
    }

    /** Whether the word only says what is asked for, as in "all after 7": then the answer is what tells something. */
    private boolean isQuestion(Letter letter) {
        return !letter.isAnswer()
                && !hasList(letter.body())
                && !bringsIt(letter)
                && account.letters().stream()
                        .filter(other -> other.isBetweenNodes() && other.type().equals(letter.type()))
                        .flatMap(other -> account.answerTo(other).stream())
                        .filter(answer -> !Words.isError(answer.body()))
                        .anyMatch(answer -> answer.body().properties().stream()
                                .anyMatch(field -> !Words.isOfProtocol(field.getKey())));
    }

    private static boolean hasList(JsonNode json) {
        return json.isArray() || json.valueStream().anyMatch(NotTold::hasList);
    }

    /** Whether somebody has it from a message of this type. */
    private boolean bringsIt(Letter letter) {
        return account.changes().stream()
                .filter(entry::isBroughtBy)
                .map(change -> change.task().cause())
                .anyMatch(cause -> cause != null
                        && entry.isIn(cause)
                        && cause.isBetweenNodes()
                        && cause.type().equals(letter.type()));
    }

    private Optional<Diagnosis> leftOut() {
        return LeftOut.of(account, told, reader, entry);
    }

    /** Whoever had it to pass on let go of it, and not because there had been enough attempts. */
    private Optional<Diagnosis> forgotten(List<Letter> attempts) {
        return account.changes().stream()
                .filter(change -> isForgotten(account, change, reader, word))
                .filter(change ->
                        attempts.stream().noneMatch(letter -> change.task().equals(letter.task())))
                .findFirst()
                .map(change -> new Diagnosis(
                                "forgotten too early",
                                change.node() + " took " + word + " out of " + change.field() + Words.at(change.place())
                                        + " before " + reader + " had it.",
                                KEEP)
                        .citing(told)
                        .citing(change)
                        .citing(whyThen(change)));
    }

    /**
     * Whether a node lets go of what it kept for {@code reader}, and nobody has sent that there. What it keeps for another is
     * told to that one, and may be forgotten then.
     */
    static boolean isForgotten(Account account, Change change, String reader, String word) {
        var clues = new Clues(account);
        return Words.carries(change.before(), word)
                && !Words.carries(change.after(), word)
                && Clues.isOf(change, reader)
                && account.letters().stream()
                        .filter(letter -> letter.dest().equals(reader) && letter.isBetweenNodes())
                        .noneMatch(letter -> Words.mentions(letter.body(), word) && account.arrived(letter)
                                || clues.mayEncode(letter, word))
                && account.changes().stream() // it may only be put from one place to another
                        .noneMatch(other -> other.node().equals(change.node())
                                && Clues.isOf(other, reader)
                                && Words.carries(other.after(), word)
                                && clues.isKept(other, word, Integer.MAX_VALUE));
    }

    /** The message that made it do so. */
    private List<Integer> whyThen(Change change) {
        var positions = new ArrayList<Integer>();
        var cause = change.task().cause();
        if (cause != null && cause.isBetweenNodes()) positions.add(cause.position());
        account.lettersBy(change.task()).stream()
                .filter(Letter::isBetweenNodes)
                .limit(2)
                .forEach(letter -> positions.add(letter.position()));
        return positions;
    }

    private Optional<Diagnosis> notKept(Letter letter) {
        var task = account.arrivalsOf(letter).getFirst().task();
        boolean isAskedFor =
                account.lettersBy(task).stream().anyMatch(question -> !question.isAnswer() && entry.isIn(question));
        var vain = isAskedFor ? asked.whenHeardIn(task) : Optional.<Diagnosis>empty();
        if (vain.isPresent()) return vain;
        if (isKeptBy(reader)) return noLonger();
        if (isAskedFor) return Optional.empty(); // the letter told only that there is such a thing
        var what = isKeptBy(told.server()) ? " and did not keep it" : ", and its answer does not have it";
        return Optional.of(notKept(letter, task, what));
    }

    private Diagnosis notKept(Letter letter, Task task, String what) {
        return new Diagnosis(
                        "not kept",
                        reader + " was sent " + entry.words() + " by " + letter.src() + what + account.at(task) + ".",
                        "Check that the receiver has a handler for this message, and that it stores every new value.")
                .citing(told)
                .citing(letter)
                .citing(before(task));
    }

    /** The last thing of the same kind that made a difference there: perhaps what the receiver compares with. */
    private List<Integer> before(Task task) {
        return account.changes().stream()
                .filter(change -> change.position() < task.position()
                        && change.node().equals(task.node())
                        && change.task().cause() != null
                        && change.task().cause().isBetweenNodes()
                        && change.task().cause().type().equals(task.cause().type()))
                .reduce((earlier, later) -> later)
                .map(change -> List.of(change.task().cause().position(), change.position()))
                .orElse(List.of());
    }

    /** Whether we have seen {@code node} keep it. Where we have not it may still have it in what we cannot look into. */
    private boolean isKeptBy(String node) {
        return account.changes().stream().anyMatch(change -> change.node().equals(node) && entry.isIn(change));
    }

    /** The reader had it: did it lose it again, or leave it out of its answer? */
    private Optional<Diagnosis> noLonger() {
        var clues = new Clues(account);
        var kept = account.changes().stream()
                .filter(change -> change.node().equals(reader) && entry.isIn(change))
                .findFirst()
                .orElseThrow();
        return account.changes().stream()
                .filter(change -> change.node().equals(reader)
                        && entry.isTakenOutBy(change)
                        && !clues.isKept(reader, word, change.position()))
                .findFirst()
                .map(change -> (change.task().isOfTime()
                                ? Unasked.tell(account, change)
                                : new Diagnosis(
                                        "overwritten",
                                        reader + " had " + word + " in " + change.field() + " and lost it again"
                                                + Words.at(change.place()) + ".",
                                        "Merge what comes into what is there; what replaces it forgets."))
                        .citing(told)
                        .citing(kept, change)
                        .citing(whyThen(change)))
                .or(() -> {
                    var read = account.evidence().getLast();
                    return Undelivered.since(account, told, entry, kept)
                            .or(() -> account.handlers(read).stream()
                                    .flatMap(task -> Kept.leftOut(account, kept, word, task).stream())
                                    .findFirst()
                                    .map(diagnosis -> diagnosis.citing(told, read)));
                });
    }
}
