package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Words;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Did what a node heard from another take the place of what it had itself, so that a part of a sum was lost? */
final class Merged {
    private Merged() {}

    static Optional<Diagnosis> of(Account account) {
        if (!account.anomaly().type().equals("wrong final read")) return Optional.empty();
        return numbers(account)
                .flatMap(change -> account.heardBefore(change).stream()
                        .flatMap(letter -> putBack(account, change, letter)
                                .or(() -> overtaken(account, change, letter))
                                .or(() -> replaced(account, change, letter))
                                .stream()))
                .findFirst();
    }

    /** All changes of one number, also where it stands in a list. */
    private static Stream<Change> numbers(Account account) {
        return account.changes().stream()
                .map(change -> change.before() instanceof List<?> before && change.after() instanceof List<?> after
                        ? inList(change, before, after)
                        : change)
                .filter(change -> isNumber(change.before()) && isNumber(change.after()));
    }

    private static Change inList(Change change, List<?> before, List<?> after) {
        if (before.size() != after.size()) return change;
        var places = IntStream.range(0, before.size())
                .filter(i -> !Objects.equals(before.get(i), after.get(i)))
                .toArray();
        return places.length == 1 ? change.at(places[0], before.get(places[0]), after.get(places[0])) : change;
    }

    private static boolean isNumber(Object value) {
        return value != null && Words.number(value) != null;
    }

    /** It has had this value before, and a message brings it back. */
    private static Optional<Diagnosis> putBack(Account account, Change change, Letter letter) {
        return numbers(account)
                .filter(earlier -> earlier.position() < change.position()
                        && earlier.node().equals(change.node())
                        && earlier.field().equals(change.field())
                        && change.after().equals(earlier.before())
                        && new Clues(account)
                                .lacksSuchAs(Words.number(earlier.after()) - Words.number(earlier.before()))
                        && Words.mentions(letter.body(), String.valueOf(change.after())))
                .reduce((earlier, later) -> later)
                .map(earlier -> new Diagnosis(
                                "put back",
                                change.node() + " had changed " + change.field() + " from " + earlier.before() + " to "
                                        + earlier.after() + Words.at(earlier.place()) + ", and " + letter.src()
                                        + "'s older word put it back" + Words.at(change.place()) + ".",
                                "A merge must know the newer from the older: greater is newer only where a value never"
                                        + " falls.")
                        .citing(earlier, change)
                        .citing(letter));
    }

    /** What a node said first came last, and took the place of what it had said since. */
    private static Optional<Diagnosis> overtaken(Account account, Change change, Letter older) {
        if (!Words.mentions(older.body(), String.valueOf(change.after()))
                || !new Clues(account).lacksSuchAs(Words.number(change.before()) - Words.number(change.after())))
            return Optional.empty();
        var firstAttempt = account.repetitions(older).getFirst();
        return account.changes().stream()
                .filter(earlier -> earlier.position() < change.position()
                        && earlier.node().equals(change.node())
                        && earlier.field().equals(change.field()))
                .reduce((earlier, later) -> later)
                .flatMap(earlier -> account.heardBefore(earlier)
                        .filter(newer -> newer.src().equals(older.src()) && newer.position() > firstAttempt.position())
                        .map(newer -> new Diagnosis(
                                        "older word came last",
                                        older.src() + " said \"" + Words.content(older.body()) + "\" before \""
                                                + Words.content(newer.body()) + "\", and it came after that: "
                                                + change.node() + " put the older in the place of the newer"
                                                + Words.at(change.place()) + ".",
                                        "What is late or sent again overwrites nothing newer: of a sum that only"
                                                + " grows, keep the greater.")
                                .citing(earlier, change)
                                .citing(firstAttempt, newer, older)));
    }

    /** It had counted there by itself, and what another had counted took the place of that. */
    private static Optional<Diagnosis> replaced(Account account, Change change, Letter letter) {
        boolean isOfBoth = hasCounted(account, change.node(), change) && hasCounted(account, letter.src(), change);
        if (!isOfBoth
                || !Words.mentions(letter.body(), String.valueOf(change.after()))
                || !new Clues(account).lacksSuchAs(Words.number(change.before()))) return Optional.empty();
        return Optional.of(new Diagnosis(
                        "replaced, not added",
                        change.node() + " had " + change.before() + " in " + change.field() + " and took "
                                + letter.src() + "'s "
                                + change.after() + " in its place" + Words.at(change.place())
                                + ": what each had counted by itself is in neither.",
                        "Keep what each node has counted apart, by node, and add it up when it is read.")
                .citing(change)
                .citing(letter));
    }

    /** Whether {@code node} added there what clients of its own asked for. */
    private static boolean hasCounted(Account account, String node, Change change) {
        return numbers(account)
                .filter(own -> own.node().equals(node)
                        && own.field().equals(change.field())
                        && own.position() < change.position()
                        && own.task().cause() != null
                        && Facts.isClient(own.task().cause().src()))
                .anyMatch(own -> account.deedOf(own.task()).map(Clues::delta).orElse(0L) != 0);
    }
}
