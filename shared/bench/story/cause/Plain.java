package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Steps;
import bench.story.facts.Words;
import bench.trace.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Is the answer wrong by itself, whatever others do? */
final class Plain {
    private static final String STEP_BY_STEP =
            "Send the same requests one after the other, and compare what each changes and answers with what you"
                    + " expect.";

    private Plain() {}

    static Optional<Diagnosis> of(Account account) {
        if (account.evidence().isEmpty() || !account.looksIntoNodes()) return Optional.empty();
        var deed = account.evidence().getLast();
        var handlers = account.handlers(deed);
        boolean alone = account.anomaly().type().equals("mismatch")
                ? handlers.stream()
                        .flatMap(task -> account.lettersBy(task).stream())
                        .noneMatch(Letter::isBetweenServers)
                : deed.isOk() && isCalm(account);
        if (handlers.isEmpty()) return Optional.empty();
        var handler = handlers.getFirst();
        if (!alone) return isUndisturbed(account, deed) ? Optional.of(tellSteps(account, deed)) : Optional.empty();
        return overlapping(account, handler)
                .or(() -> miscounted(account))
                .or(() -> Optional.of(tell(account, deed, handler)));
    }

    /** Whether there was one node only, and no fault. */
    private static boolean isCalm(Account account) {
        return account.letters().stream().noneMatch(Letter::isBetweenServers)
                && account.deeds().stream().map(Deed::server).distinct().count() == 1
                && isWithoutFault(account);
    }

    private static boolean isWithoutFault(Account account) {
        return account.events().stream()
                .noneMatch(event -> event instanceof Event.Began || event instanceof Event.Befell);
    }

    /** Whether one node, which asked only itself and a store that is always up to date, was asked one thing after the other. */
    private static boolean isUndisturbed(Account account, Deed deed) {
        var nodes = account.deeds().stream().map(Deed::server).distinct().toList();
        return deed.isOk()
                && nodes.size() == 1
                && isWithoutFault(account)
                && account.letters().stream()
                        .filter(Letter::isBetweenServers)
                        .allMatch(letter -> isOneOf(letter.src(), nodes) && isOneOf(letter.dest(), nodes))
                && isOneByOne(account, deed)
                && !isChangedMeanwhile(account, deed);
    }

    /** Whether a task that {@code deed} did not begin changed a store, and had no answer yet while that one was under way. */
    private static boolean isChangedMeanwhile(Account account, Deed deed) {
        return new Steps(account)
                .all().stream()
                        .filter(step -> step.changes() && step.position() < deed.endPosition())
                        .filter(step -> !account.isFor(step.request().task(), deed))
                        .anyMatch(step -> !account.isAnsweredBefore(step.request(), deed.position()));
    }

    /** Whether no operation up to {@code last} began before the one before it had ended. */
    private static boolean isOneByOne(Account account, Deed last) {
        int end = -1;
        for (var deed : account.deeds()) {
            if (deed.position() >= last.endPosition()) break;
            if (deed.position() < end) return false;
            end = deed.endPosition();
        }
        return true;
    }

    private static boolean isOneOf(String id, List<String> nodes) {
        return nodes.contains(id) || id.equals("lin-kv");
    }

    private static Diagnosis tellSteps(Account account, Deed deed) {
        var steps = account.letters().stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer() && letter.task() != null)
                .filter(letter -> letter.position() < deed.endPosition())
                .filter(letter -> account.deedOf(letter.task()).isPresent())
                .toList();
        var place = steps.stream()
                .filter(letter -> account.isFor(letter.task(), deed))
                .map(letter -> Words.at(letter.place()))
                .filter(at -> !at.isEmpty())
                .findFirst()
                .orElse("");
        return new Diagnosis(
                        "wrong by itself",
                        deed.server() + "'s own steps led to this" + place + ": each request was over before the next"
                                + " began, and no other node and no fault had a part in it.",
                        STEP_BY_STEP)
                .citing(steps.stream().map(Letter::position).toList())
                .citing(deed);
    }

    /** An add did not change by what it adds a field that others changed by just that, or the only one that it changed. */
    private static Optional<Diagnosis> miscounted(Account account) {
        var adds =
                account.deeds().stream().filter(deed -> Clues.delta(deed) != 0).toList();
        for (var add : adds) {
            var changes = changes(account, add);
            for (var change : changes.values()) {
                boolean isSum = changes.size() == 1
                        || adds.stream()
                                .anyMatch(other -> changes(account, other).containsKey(change.field())
                                        && Words.added(changes(account, other).get(change.field()))
                                                == Clues.delta(other));
                if (isSum && new Clues(account).lacksSuchAs(Clues.delta(add) - Words.added(change)))
                    return Optional.of(new Diagnosis(
                                    "miscounted",
                                    change.node() + " was told to add " + Clues.delta(add) + ", and changed "
                                            + change.field() + " by " + Words.added(change) + Words.at(change.place())
                                            + ".",
                                    "Each add changes the sum by just what it says, whatever there is.")
                            .citing(account.changesBy(change.task()).stream()
                                    .filter(step -> step.field().equals(change.field()))
                                    .map(Change::position)
                                    .toList()));
            }
        }
        return Optional.empty();
    }

    /** What the handlers of {@code add} did to numbers, by field. */
    private static Map<String, Change> changes(Account account, Deed add) {
        var changes = new LinkedHashMap<String, Change>();
        account.handlers(add).stream()
                .flatMap(handler -> account.changesBy(handler).stream())
                .filter(change -> Words.number(change.before()) != null && Words.number(change.after()) != null)
                .forEach(change -> changes.merge(change.field(), change, Change::then));
        return changes;
    }

    private static Diagnosis tell(Account account, Deed deed, Task handler) {
        var place = account.at(handler);
        boolean remembers =
                account.changes().stream().anyMatch(change -> change.node().equals(deed.server()));
        boolean isAlone = !remembers || account.deeds().getFirst().equals(deed);
        return new Diagnosis(
                        "wrong by itself",
                        deed.server() + " computed this reply "
                                + (remembers ? "from the request and its own state" : "from the request alone")
                                + place + ". No other node and no fault was involved.",
                        isAlone ? "Follow this request through the handler, line by line." : STEP_BY_STEP)
                .citing(account.changes().stream()
                        .filter(change -> !List.of().equals(change.after())) // nothing is in it yet
                        .filter(change -> change.position() < deed.endPosition()
                                && (account.deedOf(change.task()).isPresent() || isOfAnomaly(account, change)))
                        .map(Change::position)
                        .toList());
    }

    /** Whether a timer changed something of what the anomaly is about. */
    private static boolean isOfAnomaly(Account account, Change change) {
        var clues = new Clues(account);
        return clues.isOfKey(change)
                || clues.words().stream()
                        .anyMatch(word -> change.after() instanceof List<?> && Words.carries(change.after(), word));
    }

    /** One request waits, and another changes what the first then answers from. */
    private static Optional<Diagnosis> overlapping(Account account, Task handler) {
        for (var await : account.awaits()) {
            if (!await.task().equals(handler)) continue;
            var between = account.changes().stream()
                    .filter(change -> change.node().equals(handler.node())
                            && !change.task().equals(handler)
                            && await.contains(change.position()))
                    .findFirst();
            var before = account.changesBy(handler);
            if (between.isPresent() && !before.isEmpty())
                return Optional.of(Overwritten.tell(
                        before.getFirst(), await, between.get(), "and the first request was answered from that"));
        }
        return Optional.empty();
    }
}
