package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Loss;
import bench.story.facts.Whereabouts;
import bench.story.facts.Words;
import bench.trace.Event;
import java.util.List;
import java.util.Optional;

/** Why did nobody send a node what another had been told? */
final class NeverSent {
    private static final String REACH_ALL = "Each value must reach every node, whichever node receives it first.";

    private final Account account;
    private final Deed told;
    private final String reader;
    private final Entry entry;
    private final List<Letter> carrying; // to others than the reader

    private NeverSent(Account account, Deed told, String reader, Entry entry, List<Letter> carrying) {
        this.account = account;
        this.told = told;
        this.reader = reader;
        this.entry = entry;
        this.carrying = carrying;
    }

    /**
     * Nothing where a letter may have told it in a way that we cannot read, or a store had it.
     *
     * @param carrying all messages between nodes that have it; none is for {@code reader}
     */
    static Optional<Diagnosis> of(Account account, Deed told, String reader, Entry entry, List<Letter> carrying) {
        var rule = new NeverSent(account, told, reader, entry, carrying);
        if (rule.mayBeSent() || rule.isStored()) return Optional.empty();
        if (!carrying.isEmpty()) return rule.stoppedWaiting().or(rule::plainly);
        return Replaced.of(account, told, reader, entry, carrying)
                .or(() -> StillSet.ofSilence(account, told, reader, entry))
                .or(rule::plainly);
    }

    private boolean mayBeSent() {
        var clues = new Clues(account);
        return account.letters().stream()
                .filter(letter -> letter.dest().equals(reader) || letter.src().equals(told.server()))
                .anyMatch(letter -> !carrying.contains(letter) && clues.mayEncode(letter, entry.word()));
    }

    private boolean isStored() {
        return account.letters().stream()
                .anyMatch(letter -> letter.src().equals(told.server())
                        && letter.isBetweenServers()
                        && !letter.isBetweenNodes()
                        && entry.isIn(letter));
    }

    /** The task that tells one after the other ended when one did not answer; the reader would have come after that one. */
    private Optional<Diagnosis> stoppedWaiting() {
        return carrying.stream()
                .filter(letter -> letter.isRequest() && letter.task() != null)
                .filter(letter -> tellsReader(letter) || isEndedByThis(letter))
                .filter(letter -> account.lettersBy(letter.task()).stream()
                        .noneMatch(later -> later.position() > letter.position() && !later.isAnswer()))
                .flatMap(letter -> account.gaveUp(letter).map(await -> stoppedWaiting(letter, await)).stream())
                .findFirst();
    }

    /** Whether the line that sent it sends to the reader too, at other times. */
    private boolean tellsReader(Letter letter) {
        return account.letters().stream()
                .anyMatch(other -> other.dest().equals(reader)
                        && other.place() != null
                        && other.place().equals(letter.place()));
    }

    /** Whether the run fails only since the answer was lost, and that ended the task: so it was about to do more. */
    private boolean isEndedByThis(Letter letter) {
        return account.isMinimal()
                && account.isEndedByError(letter.task())
                && account.arrived(letter)
                && account.losses().stream()
                        .map(Loss::letter)
                        .allMatch(lost -> account.answersTo(letter).contains(lost));
    }

    private Diagnosis stoppedWaiting(Letter letter, Await await) {
        boolean isItself = letter.src().equals(reader);
        return new Diagnosis(
                        "stopped at one that did not answer",
                        letter.src() + " told " + letter.dest() + " of " + entry.words() + " and waited "
                                + Words.time(await.endNanos() - await.nanos()) + " for an answer that did not come"
                                + Words.at(letter.place()) + "; there it stopped, and "
                                + (isItself ? "had not kept it itself." : reader + " was never told."),
                        isItself
                                ? "Keep what comes before you tell others of it: an rpc that is not answered throws."
                                : "One that is slow or cut off must not keep the others from being told: tell each by a"
                                        + " task of its own.")
                .citing(told)
                .citing(letter);
    }

    /** Unless it takes a fault to fail: then there is more to it. */
    private Optional<Diagnosis> plainly() {
        boolean takesFault = account.events().stream()
                .anyMatch(event -> event instanceof Event.Began || event instanceof Event.Lost);
        if (takesFault) return Optional.empty();
        var end = toItself().or(this::leftLying).or(this::endOfTheWay);
        if (end.isPresent()) return end;
        var why = carrying.isEmpty()
                ? told.server() + (isAcknowledged() ? " acknowledged " : " had ") + entry.words()
                        + " but sent it to no other node" + takenForKnown() + "."
                : told.server() + " told " + those() + " of " + entry.words() + ", and nobody sent it on to " + reader
                        + ".";
        return Optional.of(new Diagnosis("never sent", why, REACH_ALL)
                .citing(told)
                .citingAsRight(account.handlers(told).stream()
                        .flatMap(task -> account.changesBy(task).stream())
                        .limit(2)
                        .map(Change::position)
                        .toArray(Integer[]::new))
                .citing(carrying.stream().limit(3).map(Letter::position).toList()));
    }

    /** Where it noted that the reader has it. */
    private String takenForKnown() {
        return account.changes().stream()
                .filter(change ->
                        change.node().equals(told.server()) && Clues.isOf(change, reader) && entry.isBroughtBy(change))
                .findFirst()
                .map(change -> ": " + change.field() + " has it since then" + Words.at(change.place()))
                .orElse("");
    }

    private String those() {
        return String.join(
                " and ",
                carrying.stream()
                        .filter(letter -> letter.src().equals(told.server()))
                        .map(Letter::dest)
                        .distinct()
                        .toList());
    }

    /** It lies where others lay until a timer took them out and sent them, and none has come since. */
    private Optional<Diagnosis> leftLying() {
        if (!carrying.isEmpty()) return Optional.empty();
        return Whereabouts.of(account, entry).stays().stream()
                .filter(stay -> stay.node().equals(told.server()) && stay.taken() == null)
                .map(Whereabouts.Stay::brought)
                .flatMap(kept -> account.changes().stream()
                        .filter(change -> change.node().equals(kept.node())
                                && change.field().equals(kept.field())
                                && change.position() < kept.position()
                                && List.of().equals(change.after())
                                && change.before() instanceof List<?>
                                && account.lettersBy(change.task()).stream().anyMatch(Letter::isBetweenNodes))
                        .reduce((earlier, later) -> later)
                        .map(emptied -> new Diagnosis(
                                        "left lying",
                                        kept.node() + " put " + entry.words() + " in " + kept.field()
                                                + Words.at(kept.place()) + ", from where it had sent others at "
                                                + Words.time(account.sinceStart(emptied.nanos()))
                                                + Words.at(emptied.place()) + ", and never did so again.",
                                        "Whoever sends from time to time must be woken again: look what sets the next"
                                                + " time.")
                                .citing(told)
                                .citing(kept, emptied))
                        .stream())
                .findFirst();
    }

    private Optional<Diagnosis> toItself() {
        return carrying.stream()
                .filter(letter ->
                        carrying.stream().allMatch(other -> other.dest().equals(other.src())))
                .findFirst()
                .map(letter -> new Diagnosis(
                                "sent to itself",
                                letter.src() + " sent " + entry.words() + " to itself" + Words.at(letter.place())
                                        + " and to no other node.",
                                "Look where a node has it from whom it is to tell.")
                        .citing(told)
                        .citing(letter));
    }

    /** Some who were told passed it on, and the last one did not. */
    private Optional<Diagnosis> endOfTheWay() {
        boolean isPassedOn = carrying.stream()
                .anyMatch(letter -> isTold(letter.src()) && !letter.src().equals(told.server()));
        return carrying.stream()
                .filter(letter -> isPassedOn
                        && account.arrived(letter)
                        && isFirstTo(letter)
                        && carrying.stream().noneMatch(next -> next.src().equals(letter.dest())))
                .reduce((earlier, later) -> later)
                .map(last -> new Diagnosis(
                                "never sent",
                                entry.words() + " came as far as " + last.dest() + ", in " + last.src() + "'s \""
                                        + Words.content(last.body()) + "\"" + Words.at(last.place()) + ", and "
                                        + last.dest() + " did not send it on, so " + reader + " never had it.",
                                REACH_ALL)
                        .citing(told)
                        .citing(last));
    }

    private boolean isFirstTo(Letter letter) {
        return carrying.stream()
                .filter(other -> other.dest().equals(letter.dest()))
                .findFirst()
                .filter(letter::equals)
                .isPresent();
    }

    private boolean isTold(String node) {
        return carrying.stream().anyMatch(letter -> letter.dest().equals(node));
    }

    /** Else a read has shown that it was there. */
    private boolean isAcknowledged() {
        return told.isOk()
                && Clues.written(told, null).stream().map(Words::json).anyMatch(entry.word()::equals);
    }
}
