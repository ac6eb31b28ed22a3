package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Loss;
import bench.story.facts.Words;
import bench.trace.Event;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How it came that nothing of what was sent to a node arrived there. */
final class Undelivered {
    static final String SEND_AGAIN =
            "A fault may outlast any deadline: resend until the receiver acknowledges, or let the nodes compare their"
                    + " state periodically.";

    private final Account account;
    private final String word; // what they said
    private final List<Letter> all;
    private final Letter last;
    private final List<Letter> attempts; // of the one that sent the last
    private final boolean mayTryAgain;

    private Undelivered(Account account, String word, List<Letter> all) {
        this.account = account;
        this.word = word;
        this.all = all;
        this.last = all.getLast();
        this.attempts =
                all.stream().filter(letter -> letter.src().equals(last.src())).toList();
        this.mayTryAgain = mayTryAgain(account, attempts);
    }

    /** A node had something, in {@code kept}, and whatever told it more of that since was lost. */
    static Optional<Diagnosis> since(Account account, Deed told, Entry entry, Change kept) {
        var later = account.letters().stream()
                .filter(letter -> letter.isBetweenNodes()
                        && !letter.isAnswer()
                        && letter.dest().equals(kept.node())
                        && letter.position() > kept.position()
                        && entry.isIn(letter))
                .toList();
        return later.isEmpty() || later.stream().anyMatch(account::arrived)
                ? Optional.empty()
                : Optional.of(tell(
                        account, told, "\"" + Words.content(later.getFirst().body()) + "\"", later));
    }

    /** @param all the messages that had it and were to go to one node */
    static Diagnosis tell(Account account, Deed told, Entry entry, List<Letter> all) {
        var rule = new Undelivered(account, entry.words(), all);
        boolean isOne = rule.attempts.size() == 1 && !rule.mayTryAgain;
        return NotRepeated.of(account, entry, rule.attempts, isOne)
                .map(reason -> new Diagnosis(
                                reason.cause(),
                                rule.sent() + ". " + reason.words() + stuck(account, rule.last) + ".",
                                reason.advice())
                        .citing(reason.cited()))
                .orElseGet(rule::plainly)
                .citing(told)
                .citing(rule.positions());
    }

    /** @param all the messages that said {@code word} and were to go to one node */
    static Diagnosis tell(Account account, Deed told, String word, List<Letter> all) {
        var rule = new Undelivered(account, word, all);
        return rule.plainly().citing(told).citing(rule.positions());
    }

    private List<Integer> positions() {
        return all.stream().map(Letter::position).toList();
    }

    /** How often, and what became of it. */
    private String sent() {
        var times = attempts.size() == 1 ? "once" : attempts.size() + " times";
        return toReader() + times + Words.at(last.place()) + "; "
                + account.lossOf(last).map(Words::clause).orElse("it was still on its way at the end");
    }

    private String toReader() {
        return last.src() + " sent " + word + " to " + last.dest() + " ";
    }

    /** The pause after the last attempt, if it lasted to the end, and one at the same line had led to that attempt. */
    private Optional<Await> backOff() {
        if (attempts.size() < 2) return Optional.empty(); // whether it would try again nobody knows
        return awaitsAfter(attempts.get(attempts.size() - 2))
                .filter(await -> await.endPosition() < last.position()
                        && await.endNanos() == last.nanos()
                        && await.place() != null)
                .findFirst()
                .flatMap(before -> awaitsAfter(last)
                        .filter(await -> before.place().equals(await.place()))
                        .findFirst())
                .filter(await -> await.contains(account.evidence().getLast().endPosition()));
    }

    private Stream<Await> awaitsAfter(Letter attempt) {
        return account.awaits().stream()
                .filter(await -> await.position() > attempt.position()
                        && account.causes(await.task()).anyMatch(task -> task.equals(attempt.task())));
    }

    private Diagnosis backingOff(Await pause) {
        long endNanos =
                account.events().get(account.evidence().getLast().endPosition()).timeNanos();
        return new Diagnosis(
                "backs off too long",
                sent() + ". Then it waited to try again" + Words.at(pause.place())
                        + ", and was waiting still when the last read came, " + Words.time(endNanos - pause.nanos())
                        + " later.",
                "A long pause between attempts outlasts the fault: give it a limit, of a second or so.");
    }

    private Diagnosis plainly() {
        var pause = backOff();
        if (pause.isPresent()) return backingOff(pause.get());
        if (attempts.size() == 1 || mayTryAgain)
            return new Diagnosis(
                    "lost, never sent again",
                    sent() + ", and nobody sent it again"
                            + (mayTryAgain ? " before the run ended." : stuck(account, last) + "."),
                    SEND_AGAIN);
        return new Diagnosis(
                "gave up",
                toReader() + attempts.size() + " times, the last at " + Words.time(account.sinceStart(last.nanos()))
                        + Words.at(last.place()) + ", and then gave up"
                        + account.lossOf(last)
                                .flatMap(loss -> end(account, loss))
                                .orElse("") + ".",
                SEND_AGAIN);
    }

    /** What the task that sent it, or the one that began that, had set for as long as it was at work, and never set back. */
    private static String stuck(Account account, Letter last) {
        return account.changes().stream()
                .filter(change -> last.task() != null
                        && (change.task().equals(last.task())
                                || change.task().equals(last.task().setBy()))
                        && change.position() < last.position()
                        && account.isLastOf(change))
                .flatMap(change -> stuck(change, last.dest()).stream())
                .findFirst()
                .map(held -> ": " + held)
                .orElse("");
    }

    /** In words, where {@code change} sets a flag or notes {@code reader}, as one does for as long as a task is at work. */
    static Optional<String> stuck(Change change, String reader) {
        if ("false".equals(change.before()) && "true".equals(change.after()))
            return Optional.of(
                    change.field() + ", which was set for this" + Words.at(change.place()) + ", has not been set back");
        return Words.gained(change).contains(reader)
                ? Optional.of(change.field() + Words.at(change.place()) + " still has " + reader + " in it")
                : Optional.empty();
    }

    /**
     * Whether there may have been another attempt had the run gone on: at its end something that came of the last one waits
     * still, or less time has passed since than was between the last two.
     */
    private static boolean mayTryAgain(Account account, List<Letter> attempts) {
        var last = attempts.getLast();
        long pauseNanos = attempts.size() == 1
                ? 0
                : last.nanos() - attempts.get(attempts.size() - 2).nanos();
        int end = account.evidence().getLast().endPosition(); // from then on nodes are stopped, and every await ends
        return account.events().get(end).timeNanos() - last.nanos() < pauseNanos
                || account.awaits().stream()
                        .filter(await -> await.contains(end) && !isPastNextAttempt(account, last, await))
                        .anyMatch(await -> account.causes(await.task()).anyMatch(task -> task.equals(last.task())));
    }

    /** Whether the task that sent {@code last} has gone on from another await since the one for its answer. */
    private static boolean isPastNextAttempt(Account account, Letter last, Await open) {
        return account.awaits().stream()
                        .filter(await -> await.task().equals(last.task())
                                && await.position() > last.position()
                                && await.position() < open.position())
                        .count()
                > 1;
    }

    /** How much longer the fault lasted. */
    private static Optional<String> end(Account account, Loss loss) {
        return account.events().stream()
                .filter(event -> event instanceof Event.Over(long time, var act) && act.equals(loss.act()))
                .findFirst()
                .map(over -> "; the fault lasted until " + Words.time(account.sinceStart(over.timeNanos())));
    }
}
