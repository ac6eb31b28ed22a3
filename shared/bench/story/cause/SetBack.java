package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Steps;
import bench.story.facts.Steps.Step;
import bench.story.facts.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Did a commit of a lower offset take the place of a higher one, or was that taken out? */
final class SetBack {
    private static final String CAUSE = "committed offset set back";
    private static final String KEEP_GREATEST = "Commits may come in any order: keep the greatest offset of each key.";

    private SetBack() {}

    static Optional<Diagnosis> of(Account account) {
        if (!account.anomaly().type().equals("committed-offset-backwards")) return Optional.empty();
        var clues = new Clues(account);
        var reader = account.evidence().getLast();
        var told = Words.json(account.anomaly().evidence().value());
        return account.changes().stream()
                .filter(change -> change.position() < reader.endPosition()
                        && clues.isOfKey(change)
                        && told.equals(change.after())
                        && Words.added(change) < 0
                        && clues.isKept(change, told, reader.position()))
                .flatMap(change -> broughtBy(change.task(), told).map(letter -> tell(account, reader, change, letter)))
                .reduce((earlier, later) -> later)
                .or(() -> inStore(account, reader, told))
                .or(() -> takenOut(account, reader));
    }

    /** The last that happened to the key's offset, where the reader asked, is that it went. */
    private static Optional<Diagnosis> takenOut(Account account, Deed reader) {
        var clues = new Clues(account);
        return account.changes().stream()
                .filter(change -> change.position() < account.answeredAt(reader)
                        && change.node().equals(reader.server())
                        && clues.isOfKey(change)
                        && account.handlers(reader).stream().anyMatch(task -> account.looksAt(task, change)))
                .reduce((earlier, later) -> later)
                .filter(change -> change.after() == null && Words.number(change.before()) != null)
                .map(change -> new Diagnosis(
                                "committed offset forgotten",
                                change.node() + " had offset " + change.before() + " in " + change.field()
                                        + ", and lost it" + Words.at(change.place())
                                        + (change.task().cause() == null
                                                ? ""
                                                : " when it handled "
                                                        + told(
                                                                account,
                                                                change.task().cause()))
                                        + ".",
                                change.task().cause() == null
                                        ? "A committed offset holds until a higher one comes: keep it."
                                        : "A request is about the keys that it names: keep the offsets of all others.")
                        .citing(reader)
                        .citing(change)
                        .citing(before(account, change)));
    }

    /** What the reader was shown of a store is what was written there last, over a higher offset. */
    private static Optional<Diagnosis> inStore(Account account, Deed reader, String told) {
        var steps = new Steps(account);
        return steps.of(reader).stream()
                .filter(read -> read.is("read")
                        && read.answer()
                                .filter(answer -> Words.mentions(answer.body(), told))
                                .isPresent())
                .flatMap(read -> inStore(account, steps, read, told).stream())
                .findFirst()
                .map(diagnosis -> diagnosis.citing(reader));
    }

    private static Optional<Diagnosis> inStore(Account account, Steps steps, Step read, String told) {
        var writes = steps.there(read)
                .filter(step -> step.changes() && step.position() < read.position())
                .toList();
        if (writes.size() < 2 || !writes.getLast().is("write")) return Optional.empty();
        var lower = writes.getLast();
        var higher = writes.get(writes.size() - 2);
        boolean isLower = Words.json(lower.written()).equals(told)
                && Steps.number(higher.written()) > Steps.number(lower.written());
        return broughtBy(lower.task(), told)
                .filter(letter -> isLower)
                .findFirst()
                .map(letter -> new Diagnosis(
                                CAUSE,
                                lower.store() + " had offset " + higher.written() + " in " + lower.key() + ", and "
                                        + lower.request().src() + " wrote the lower one of "
                                        + told(account, letter) + " in its place"
                                        + Words.at(lower.request().place()) + ".",
                                KEEP_GREATEST + " A read and a compare-and-set can do that in a store.")
                        .citing(letter)
                        .citing(Stream.ofNullable(higher.task().cause())
                                .map(Letter::position)
                                .toList())
                        .citing(higher.request(), lower.request()));
    }

    private static String told(Account account, Letter letter) {
        return letter.src() + "'s \"" + Words.content(new Clues(account).excerpt(letter)) + "\"";
    }

    /** The message that had the lower offset. */
    private static Stream<Letter> broughtBy(Task task, String offset) {
        return Stream.ofNullable(task.cause()).filter(letter -> Words.mentions(letter.body(), offset));
    }

    private static Diagnosis tell(Account account, Deed reader, Change change, Letter letter) {
        return new Diagnosis(
                        CAUSE,
                        change.node() + " had offset " + change.before() + " in " + change.field()
                                + ", and put the lower one of " + told(account, letter) + " in its place"
                                + Words.at(change.place()) + ".",
                        KEEP_GREATEST)
                .citing(reader)
                .citing(change)
                .citing(before(account, change));
    }

    /** Where the field got what it had until {@code change}. */
    private static List<Integer> before(Account account, Change change) {
        return account.changes().stream()
                .filter(newer -> newer.position() < change.position()
                        && newer.node().equals(change.node())
                        && newer.field().equals(change.field()))
                .map(Change::position)
                .reduce((earlier, later) -> later)
                .stream()
                .toList();
    }
}
