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
import bench.story.facts.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** Did a node ask one that had something, and was it not in the answer? */
final class LeftOut {
    private final Account account;
    private final Deed told;
    private final String reader;
    private final Entry entry;

    private LeftOut(Account account, Deed told, String reader, Entry entry) {
        this.account = account;
        this.told = told;
        this.reader = reader;
        this.entry = entry;
    }

    static Optional<Diagnosis> of(Account account, Deed told, String reader, Entry entry) {
        return new LeftOut(account, told, reader, entry).diagnose();
    }

    private Optional<Diagnosis> diagnose() {
        return account.letters().stream()
                .filter(letter -> letter.src().equals(reader)
                        && letter.dest().equals(told.server())
                        && letter.position() > told.endPosition())
                .filter(letter -> account.answerTo(letter)
                        .filter(account::arrived)
                        .filter(answer -> tellsWhatIsThere(answer) && !isGone(answer))
                        .isPresent())
                .findFirst()
                .map(letter -> countedTwice(letter)
                        .or(() -> movedOnTwice(letter))
                        .orElseGet(() -> new Diagnosis(
                                "left out",
                                reader + " asked " + told.server() + " for \"" + Words.content(letter.body()) + "\""
                                        + Words.at(letter.place()) + ", and the answer left " + entry.word() + " out"
                                        + account.at(account.arrivalsOf(letter)
                                                .getFirst()
                                                .task()) + ".",
                                hasLater(letter)
                                        ? "How many, or the highest, tells nothing of those in between: say which ones"
                                                + " are there."
                                        : "Compare, for this request, what the answer should be made of with what it is"
                                                + " made of."))
                        .citing(told)
                        .citing(letter)
                        .citing(firstLost()));
    }

    /** Why it had to be asked for at all, where it was sent in vain. */
    private List<Integer> firstLost() {
        return account.losses().stream()
                .map(loss -> loss.letter())
                .filter(letter -> letter.dest().equals(reader) && entry.isIn(letter))
                .limit(1)
                .map(Letter::position)
                .toList();
    }

    /** It asked for what comes after all it has, and has something twice. */
    private Optional<Diagnosis> countedTwice(Letter question) {
        return account.changes().stream()
                .filter(change -> change.node().equals(reader)
                        && change.position() < question.position()
                        && change.after() instanceof List<?> list
                        && new HashSet<>(list).size() < list.size()
                        && Words.leaves(question.body()).anyMatch(String.valueOf(list.size())::equals))
                .findFirst()
                .flatMap(counted -> account.changes().stream()
                        .filter(change -> change.node().equals(reader)
                                && change.field().equals(counted.field())
                                && change.position() <= counted.position()
                                && !doubled(counted, change).isEmpty())
                        .reduce((earlier, later) -> later)
                        .map(again -> new Diagnosis(
                                        "has it twice",
                                        reader + " asked " + question.dest() + " for \""
                                                + Words.content(question.body()) + "\"" + Words.at(question.place())
                                                + ", which is how many it has in " + counted.field() + "; "
                                                + String.join(", ", doubled(counted, again)) + " came there twice"
                                                + Words.at(again.place()) + ", so the answer began too late.",
                                        "A length tells what is there only where each thing stands once.")
                                .citing(again)));
    }

    /** Two questions that were the same were under way at once, and each answer moved the place on from which it asked now. */
    private Optional<Diagnosis> movedOnTwice(Letter question) {
        return account.changes().stream()
                .filter(change -> change.node().equals(reader)
                        && change.position() < question.position()
                        && Words.added(change) > 0
                        && Words.leaves(question.body()).anyMatch(change.after()::equals))
                .flatMap(second -> account.changes().stream()
                        .filter(first -> first.node().equals(reader)
                                && first.field().equals(second.field())
                                && first.position() < second.position()
                                && Words.added(first) > 0)
                        .flatMap(first -> askedAtOnce(first.task(), second.task()).stream()
                                .filter(again -> isBeyond(Words.number(second.after()), again))
                                .map(again -> new Diagnosis(
                                                "moved on twice",
                                                reader + " asked " + question.dest() + " for \""
                                                        + Words.content(again.body())
                                                        + "\" again before that was answered" + Words.at(again.place())
                                                        + ", and both answers moved " + second.field() + " on"
                                                        + Words.at(second.place()) + ": \""
                                                        + Words.content(question.body()) + "\" leaves out "
                                                        + entry.word() + ".",
                                                "Ask for what comes next only when the last answer is there, or count"
                                                        + " from the place that was asked for.")
                                        .citing(again)
                                        .citing(first, second))))
                .findFirst();
    }

    /** The second of two messages that say the same, sent before the first was answered. */
    private Optional<Letter> askedAtOnce(Task first, Task second) {
        return account.lettersBy(second).stream()
                .filter(again -> account.lettersBy(first).stream()
                        .anyMatch(earlier -> !earlier.equals(again)
                                && account.repetitions(again).contains(earlier)
                                && earlier.position() < again.position()
                                && !account.isAnsweredBefore(earlier, again.position())))
                .findFirst();
    }

    /** Whether the answer does not reach {@code place}, counted from where it was to begin. */
    private boolean isBeyond(long place, Letter question) {
        long answered = account.answerTo(question).stream()
                .flatMap(answer -> Words.leaves(answer.body()))
                .count();
        return Words.leaves(question.body())
                .map(Words::number)
                .allMatch(begin -> begin != null && begin + answered < place);
    }

    /** What {@code change} brought to a list that stood there several times when it was counted. */
    private static List<String> doubled(Change counted, Change change) {
        return Words.gained(change).stream()
                .filter(word -> Words.count(counted.after(), word) > 1)
                .distinct()
                .toList();
    }

    /** Whether the one that asked had something by then that the other did not have before what is missing. */
    private boolean hasLater(Letter question) {
        var known = known(reader, question.position());
        known.removeAll(known(told.server(), told.position()));
        return account.deeds().stream()
                .flatMap(deed -> Clues.written(deed, null).stream())
                .map(Words::json)
                .anyMatch(known::contains);
    }

    /** All words in a node's fields and their names. */
    private Set<String> known(String node, int position) {
        var fields = new HashMap<String, Object>();
        for (var change : account.changes())
            if (change.node().equals(node) && change.position() < position) fields.put(change.field(), change.after());
        var known = new HashSet<String>();
        fields.forEach((field, value) -> {
            known.add(field.replaceFirst(".*\\[", "").replace("]", ""));
            if (value instanceof List<?> list) list.forEach(word -> known.add(String.valueOf(word)));
            else known.add(String.valueOf(value));
        });
        return known;
    }

    /** Whether the one that answers had it once, and no longer. */
    private boolean isGone(Letter answer) {
        var stays = Whereabouts.of(account, entry).stays().stream()
                .filter(stay -> stay.node().equals(answer.src()))
                .toList();
        return !stays.isEmpty() && stays.stream().noneMatch(stay -> stay.isAt(answer.position()));
    }

    /** Whether it lists what was broadcast, or nothing, or says how much of that there is. */
    private boolean tellsWhatIsThere(Letter answer) {
        return answer.body().properties().stream()
                .filter(field -> !Words.isOfProtocol(field.getKey()))
                .map(Map.Entry::getValue)
                .anyMatch(value -> value.isArray() && areBroadcast(value)
                        || value.isNumber() && new Clues(account).isSize(answer, value.asString("")));
    }

    private boolean areBroadcast(JsonNode values) {
        return StreamSupport.stream(values.spliterator(), false)
                .allMatch(value -> account.deeds().stream()
                        .anyMatch(deed -> deed.operation().action() instanceof SetAction.Broadcast(var broadcast)
                                && Words.json(broadcast).equals(value.asString(""))));
    }
}
