package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Did a handler go by what an earlier task had set for as long as it was at work, and had not set back when it failed? */
final class StillSet {
    private static final String CAUSE = "left behind";
    private static final String ADVICE = "An await may throw: give back in a finally what was taken before it.";

    private StillSet() {}

    /** @param handler which refused {@code deed} */
    static Optional<Diagnosis> ofRefusal(Account account, Deed deed, Task handler) {
        if (awaitsAfter(account, handler, handler.position()) || !account.isMinimal()) return Optional.empty();
        return seenBy(account, handler)
                .filter(change ->
                        !(change.after() instanceof List<?>) && awaitsAfter(account, change.task(), change.position()))
                .flatMap(change -> account
                        .deedOf(change.task())
                        .filter(other -> !other.isOk() && account.answeredAt(other) < deed.position())
                        .map(other -> refused(account, deed, handler, change).citing(other, deed))
                        .stream())
                .findFirst();
    }

    /** @param told whose value was sent to nobody, and so not to {@code reader} */
    static Optional<Diagnosis> ofSilence(Account account, Deed told, String reader, Entry entry) {
        return account.handlers(told).stream()
                .flatMap(handler -> seenBy(account, handler))
                .filter(change -> Undelivered.stuck(change, reader).isPresent())
                .flatMap(change -> account.tasks().stream()
                        .filter(task ->
                                task.equals(change.task()) || change.task().equals(task.setBy()))
                        .filter(task -> account.isEndedByError(task) && awaitsAfter(account, task, change.position()))
                        .map(task -> silent(account, task, change, entry).citing(told)))
                .findFirst();
    }

    private static boolean awaitsAfter(Account account, Task task, int position) {
        return account.awaits().stream().anyMatch(await -> await.task().equals(task) && await.position() > position);
    }

    /** What others had changed for good before {@code handler} began, and it looked at. */
    private static Stream<Change> seenBy(Account account, Task handler) {
        return account.changes().stream()
                .filter(change -> change.node().equals(handler.node())
                        && change.position() < handler.position()
                        && account.isLastOf(change)
                        && account.looksAt(handler, change));
    }

    private static Diagnosis refused(Account account, Deed deed, Task handler, Change change) {
        var why = "a request on " + deed.server() + " set " + change.field() + Words.at(change.place())
                + ", and failed before it had set that back. So " + deed.server() + " refused the next"
                + account.at(handler) + ".";
        return new Diagnosis(CAUSE, why, ADVICE).citing(change);
    }

    private static Diagnosis silent(Account account, Task ended, Change change, Entry entry) {
        var why = change.node() + " set " + change.field() + Words.at(change.place())
                + ", and an error that nobody caught ended the task" + account.at(ended)
                + " before it had set that back. So it told nobody of " + entry.words() + ".";
        var asked = account.lettersBy(ended).stream()
                .flatMap(letter -> Stream.concat(Stream.of(letter), account.answerTo(letter).stream()));
        return new Diagnosis(CAUSE, why, ADVICE)
                .citing(change)
                .citing(asked.map(Letter::position).toList());
    }
}
