package bench.story;

import bench.explain.Explanation.Culprit;
import bench.story.cause.Diagnosis;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Words;
import java.util.List;
import java.util.TreeMap;

/** What a picture of a run is to point at: what the cause speaks of, and the answers that are wrong because of it. */
final class Culprits {
    private static final double NANOS_PER_MILLI = 1e6;

    private final Account account;
    private final Diagnosis diagnosis;
    private final TreeMap<Integer, Culprit> found = new TreeMap<>(); // by position

    private Culprits(Account account, Diagnosis diagnosis) {
        this.account = account;
        this.diagnosis = diagnosis;
    }

    static List<Culprit> of(Account account, Diagnosis diagnosis) {
        var culprits = new Culprits(account, diagnosis);
        account.letters().stream()
                .filter(letter -> culprits.isBlamed(letter.position()))
                .forEach(culprits::addWithAnswer);
        account.changes().stream()
                .filter(change -> culprits.isBlamed(change.position()))
                .forEach(culprits::addWithMessage);
        account.evidence().stream().filter(culprits::isAnsweredWrongly).forEach(culprits::addAnswer);
        return List.copyOf(culprits.found.values());
    }

    private boolean isBlamed(int position) {
        return diagnosis.cited().contains(position) && !diagnosis.right().contains(position);
    }

    /** What was written is right, and what was read is wrong; where nobody only read, all contradict each other. */
    private boolean isAnsweredWrongly(Deed deed) {
        return !Clues.writes(deed) || account.evidence().stream().allMatch(Clues::writes);
    }

    /** What a client asks for later, as to commit what it has polled, is answered as it should be. */
    private void addAnswer(Deed deed) {
        account.requests(deed).stream()
                .limit(1)
                .flatMap(request -> account.answerTo(request).stream())
                .forEach(this::add);
    }

    /** An answer that says no more than that it is one is as it should be. */
    private void addWithAnswer(Letter letter) {
        add(letter);
        account.answerTo(letter)
                .filter(answer -> answer.isBetweenServers()
                        && answer.body().propertyNames().stream().anyMatch(field -> !Words.isOfProtocol(field)))
                .ifPresent(this::add);
    }

    private void addWithMessage(Change change) {
        var message = change.task().cause();
        if (message != null) add(message);
        found.put(change.position(), new Culprit(null, millis(change.nanos()), change.node(), Words.change(change)));
    }

    /** What clients ask for is never to blame; of what is lost again and again the first time stands for all. */
    private void add(Letter letter) {
        boolean isOneMore = account.lossOf(letter).isPresent()
                && !account.repetitions(letter).getFirst().equals(letter);
        if (isOneMore || Facts.isClient(letter.src())) return;
        found.put(
                letter.position(),
                new Culprit(
                        letter.number(),
                        millis(letter.nanos()),
                        letter.src() + " -> " + letter.dest(),
                        Words.content(letter.body())));
    }

    private double millis(long nanos) {
        return account.sinceStart(nanos) / NANOS_PER_MILLI;
    }
}
