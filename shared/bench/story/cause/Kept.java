package bench.story.cause;

import bench.checker.set.SetAction;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Whereabouts;
import bench.story.facts.Whereabouts.Stay;
import bench.story.facts.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What became of something that a node had. */
final class Kept {
    private Kept() {}

    static String has(Change kept, String words) {
        return kept.node() + " had " + words + " in " + kept.field() + Words.at(kept.place());
    }

    /**
     * The answer was not made for its request: it is what an earlier one of the same kind had left behind, which is older than
     * what it lacks, or had asked for something else.
     *
     * @param kept by which the node had that
     */
    static Optional<Diagnosis> fromOldAnswer(Account account, Deed reader, Change kept, String words) {
        var clues = new Clues(account);
        var request = account.requests(reader).getFirst();
        var shown = account.answerTo(request)
                .map(answer -> Words.leaves(clues.about(answer)).toList());
        var key = String.valueOf(account.anomaly().evidence().key());
        return account.changes().stream()
                .filter(change -> change.node().equals(kept.node())
                        && change.position() < reader.endPosition()
                        && change.task().cause() != null
                        && change.task().cause().type().equals(request.type())
                        && account.deedOf(change.task())
                                .filter(deed -> !deed.equals(reader))
                                .isPresent())
                .filter(change -> Words.number(change.after()) == null // that may count answers
                        && shown.equals(Optional.of(leaves(change.after()).toList())))
                .filter(change -> change.position() < kept.position()
                        || !asked(clues, change.task().cause()).equals(asked(clues, request)))
                .filter(change -> account.changes().stream()
                        .noneMatch(later -> later.position() > change.position()
                                && later.position() < reader.endPosition()
                                && later.node().equals(change.node())
                                && later.field().equals(change.field())))
                .max(Comparator.<Change, Boolean>comparing(
                                change -> change.field().contains(key))
                        .thenComparing(Change::position))
                .map(made -> new Diagnosis(
                                "answered from an old answer",
                                has(kept, words) + ", and answered from " + made.field()
                                        + account.at(account.handlers(reader).getFirst()) + ", which it had made at "
                                        + Words.time(account.sinceStart(made.nanos())) + Words.at(made.place())
                                        + (made.position() < kept.position()
                                                ? ", before " + words + " came."
                                                : " for \""
                                                        + asked(
                                                                clues,
                                                                made.task().cause()) + "\"."),
                                made.position() < kept.position()
                                        ? "What is remembered of an answer is old as soon as something new comes:"
                                                + " forget it then."
                                        : "What is remembered of an answer fits only the same question: keep it by all"
                                                + " that was asked.")
                        .citing(kept, made));
    }

    private static String asked(Clues clues, Letter request) {
        return Words.content(clues.about(request));
    }

    /** All that a field's value says, however deep, without the names of it. */
    private static Stream<String> leaves(Object value) {
        return switch (value) {
            case null -> Stream.empty();
            case List<?> list -> list.stream().flatMap(Kept::leaves);
            case String text when text.startsWith("[") || text.startsWith("{") -> Words.leaves(Words.parse(text));
            default -> Stream.of(value.toString());
        };
    }

    /** That {@code handler}'s answer lacks {@code word}, which {@code kept} had brought; nothing if it was not there any more. */
    static Optional<Diagnosis> leftOut(Account account, Change kept, String word, Task handler) {
        if (kept.position() > handler.position() || !new Clues(account).isKept(kept, word, handler.position()))
            return Optional.empty();
        return account.deedOf(handler)
                .flatMap(reader -> fromOldAnswer(account, reader, kept, word))
                .or(() -> Optional.of(shown(account, kept, handler)
                        .map(other -> new Diagnosis(
                                        "put aside",
                                        has(kept, word) + " only, and answers with what is in " + other.field()
                                                + Words.at(other.place()) + ".",
                                        "Look what brings things to where answers are made of, and when.")
                                .citing(other))
                        .orElseGet(() -> new Diagnosis(
                                "left out",
                                has(kept, word) + ", and left it out of its answer" + account.at(handler) + ".",
                                "Compare what the answer is made of with what the node has."))
                        .citingAsRight(kept.position())));
    }

    /** By which a field got something that has all that the answer showed, where the field of {@code kept} has none of it. */
    private static Optional<Change> shown(Account account, Change kept, Task handler) {
        var stays = account.deedOf(handler).stream()
                .flatMap(deed -> deed.operation().action() instanceof SetAction.Read(var values)
                        ? values.stream()
                        : Stream.empty())
                .map(value -> Whereabouts.of(account, Entry.of(null, value)).at(handler.position()).stream()
                        .map(Stay::brought)
                        .filter(change -> change.node().equals(kept.node())
                                && Words.carries(change.after(), Words.json(value))) // and is no mere name
                        .toList())
                .toList();
        return stays.stream()
                .flatMap(List::stream)
                .filter(change -> stays.stream().allMatch(each -> isIn(each, change)))
                .filter(change -> stays.stream().noneMatch(each -> isIn(each, kept)))
                .findFirst();
    }

    private static boolean isIn(List<Change> brought, Change other) {
        return brought.stream().anyMatch(change -> Words.map(change.field()).equals(Words.map(other.field())));
    }

    /** That a node had {@code word} in the field that {@code change} took it out of. */
    static Diagnosis takenOut(Account account, Change change, String word) {
        var kept = account.changes().stream()
                .filter(earlier -> earlier.position() < change.position()
                        && earlier.node().equals(change.node())
                        && earlier.field().equals(change.field())
                        && Words.carries(earlier.after(), word)
                        && !Words.carries(earlier.before(), word))
                .reduce((earlier, later) -> later)
                .orElse(change);
        return new Diagnosis(
                        "taken out again",
                        change.node() + " had " + word + " in " + change.field()
                                + (Objects.equals(change.place(), kept.place()) ? "" : Words.at(kept.place())) + " and "
                                + (change.after() instanceof String other
                                        ? "put " + other + " in its place"
                                        : "lost it again")
                                + Words.at(change.place()) + ".",
                        "An acknowledged value must stay available to later reads.")
                .citing(kept, change);
    }
}
