package bench.story.cause;

import bench.checker.kafka.KafkaAction;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Whereabouts;
import bench.story.facts.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Do two nodes each keep what only one of them should? */
final class Owners {
    private static final String ONE_DECIDES =
            "Each key needs one owner at a time, and all nodes must agree on which node that is.";

    private static final Set<String> OF_ORDER =
            Set.of("nonmonotonic-send", "poll-skip", "int-poll-skip", "nonmonotonic-poll", "int-nonmonotonic-poll");

    private Owners() {}

    static Optional<Diagnosis> of(Account account) {
        var key = account.anomaly().evidence().key();
        if (key == null) return Optional.empty();
        if (OF_ORDER.contains(account.anomaly().type())) return sharedOut(account, key);
        if (account.anomaly().type().equals("diverged")) return elsewhere(account, key);
        if (account.anomaly().type().equals("incompatible-order")) return ownLists(account, key);
        if (!account.anomaly().type().equals("inconsistent-offsets")) return Optional.empty();
        var sends = account.deeds().stream()
                .filter(deed -> !Clues.written(deed, key).isEmpty())
                .toList();
        return pairs(sends, (one, other) -> notYetThere(account, one, other, key))
                .or(() -> pairs(account.evidence(), (one, other) -> giveOut(account, one, other, key)))
                .or(() -> pairs(sends, (one, other) -> numberedByArrival(account, one, other, key)))
                .or(() -> pairs(sends, (one, other) -> movedUp(account, one, other, key)));
    }

    private static Optional<Diagnosis> pairs(List<Deed> deeds, BiFunction<Deed, Deed, Optional<Diagnosis>> rule) {
        return deeds.stream()
                .flatMap(one -> deeds.stream()
                        .filter(other -> !other.equals(one))
                        .flatMap(other -> rule.apply(one, other).stream()))
                .findFirst();
    }

    /** One node got a message before another one, and a second node got them the other way round. */
    private static Optional<Diagnosis> numberedByArrival(Account account, Deed one, Deed other, Object key) {
        for (var here : bringing(account, one, key))
            for (var next : bringing(account, other, key))
                for (var there : bringing(account, other, key))
                    for (var last : bringing(account, one, key))
                        if (here.node().equals(next.node())
                                && here.position() < next.position()
                                && there.node().equals(last.node())
                                && there.position() < last.position())
                            return Optional.of(new Diagnosis(
                                            "numbered as they come",
                                            here.node() + " got " + message(one, key) + " before " + message(other, key)
                                                    + ", and " + there.node() + " the other way round: each gave them"
                                                    + " places in " + last.field() + " as they came"
                                                    + Words.at(last.place()) + ".",
                                            "One node gives a message its offset, and sends that with it: then the"
                                                    + " order in which copies get it does not matter.")
                                    .citing(here, next, there, last));
        return Optional.empty();
    }

    /** A copy never got one message, and put the next one in its place. */
    private static Optional<Diagnosis> movedUp(Account account, Deed lost, Deed next, Object key) {
        var word = message(lost, key);
        var toCopy = account.letters().stream()
                .filter(letter -> letter.isBetweenNodes()
                        && !letter.isAnswer()
                        && word != null
                        && Words.mentions(letter.body(), word))
                .toList();
        return bringing(account, next, key).stream()
                .filter(change -> !toCopy.isEmpty()
                        && change.position() > lost.position()
                        && toCopy.stream()
                                .allMatch(letter -> letter.dest().equals(change.node()) && !account.arrived(letter)))
                .findFirst()
                .map(change -> new Diagnosis(
                                "numbered as they come",
                                change.node() + " never got " + word + ": "
                                        + toCopy.getLast().src() + "'s \""
                                        + Words.content(toCopy.getLast().body()) + "\""
                                        + Words.at(toCopy.getLast().place()) + " did not come there. So it put "
                                        + message(next, key) + " in that place" + Words.at(change.place()) + ".",
                                "One node gives a message its offset, and sends that with it: then the others see what"
                                        + " they lack.")
                        .citing(toCopy.getLast())
                        .citing(change));
    }

    /** One node gave a second message the place of a first, which was not in the log yet. */
    private static Optional<Diagnosis> notYetThere(Account account, Deed first, Deed second, Object key) {
        boolean isOnePlace = first.operation().action() instanceof KafkaAction.Send(var one)
                && second.operation().action() instanceof KafkaAction.Send(var other)
                && one.offset() != null
                && one.offset().equals(other.offset())
                && first.server().equals(second.server());
        var handler = account.handlers(second).stream().findFirst();
        if (!isOnePlace || handler.isEmpty() || first.position() > second.position()) return Optional.empty();
        var whereabouts = Whereabouts.of(account, new Entry(Words.json(key), message(first, key)));
        var there = whereabouts.at(handler.get().position());
        boolean isCounted = there.stream()
                .anyMatch(stay -> bringing(account, second, key).stream()
                        .anyMatch(
                                change -> change.field().equals(stay.brought().field()) && !isBatch(account, change)));
        if (there.isEmpty() || isCounted) return Optional.empty();
        var kept = there.getFirst().brought();
        return Optional.of(new Diagnosis(
                        "offset taken twice",
                        first.server() + " gave " + message(second, key) + " the offset that " + message(first, key)
                                + " had: " + message(first, key) + " stood only in " + kept.field()
                                + Words.at(kept.place()) + ".",
                        "To take an offset and to take up its place must be one step, with no await in between.")
                .citing(first, second)
                .citing(kept));
    }

    /** Whether a field gives up later what it has, to another one. */
    private static boolean isBatch(Account account, Change change) {
        return !account.isLastOf(change)
                && account.changes().stream()
                        .anyMatch(later -> later.position() > change.position()
                                && later.node().equals(change.node())
                                && later.field().equals(change.field())
                                && (later.after() == null || List.of().equals(later.after())));
    }

    /** Two nodes each put one of the messages into a log, and neither had the other's by then. */
    private static Optional<Diagnosis> giveOut(Account account, Deed one, Deed other, Object key) {
        var clues = new Clues(account);
        boolean isLog = one.operation().action() instanceof KafkaAction;
        for (var here : bringing(account, one, key))
            for (var there : bringing(account, other, key)) {
                int last = Math.max(here.position(), there.position());
                if (!here.node().equals(there.node())
                        && here.field().equals(there.field())
                        && !clues.isKept(here.node(), message(other, key), last)
                        && !clues.isKept(there.node(), message(one, key), last))
                    return Optional.of(tell(
                            here,
                            there,
                            isLog ? " and give out its offsets." : ", and neither had the other's by then."));
            }
        return Optional.empty();
    }

    /** Two nodes each appended an element to a list of their own, and neither had the other's by then. */
    private static Optional<Diagnosis> ownLists(Account account, Object key) {
        var appends = account.deeds().stream()
                .filter(deed -> deed.isOk() && !Clues.written(deed, key).isEmpty())
                .toList();
        return account.letters().stream().anyMatch(Letter::isBetweenNodes)
                ? pairs(appends, (one, other) -> giveOut(account, one, other, key))
                : Optional.empty(); // they share nothing at all
    }

    /** Where the message that {@code deed} sends comes into a log. */
    private static List<Change> bringing(Account account, Deed deed, Object key) {
        var entry = new Entry(Words.json(key), message(deed, key));
        return account.changes().stream()
                .filter(change ->
                        entry.word() != null && entry.isBroughtBy(change) && account.isFor(change.task(), deed))
                .toList();
    }

    private static String message(Deed deed, Object key) {
        return Clues.written(deed, key).stream().map(Words::json).findFirst().orElse(null);
    }

    /** Each message of a log is on one node only, and not all on the same. */
    private static Optional<Diagnosis> sharedOut(Account account, Object key) {
        Map<String, Change> holders = new LinkedHashMap<>(); // by node, the first message that it got
        for (var message : messages(account, key)) {
            var word = Words.json(message);
            var got = account.changes().stream()
                    .filter(change -> Clues.isOf(change, key)
                            && Words.carries(change.after(), word)
                            && !Words.carries(change.before(), word))
                    .toList();
            if (got.stream().map(Change::node).distinct().count() != 1) return Optional.empty();
            holders.putIfAbsent(got.getFirst().node(), got.getFirst());
        }
        if (holders.size() < 2) return Optional.empty();
        var both = List.copyOf(holders.values());
        return Optional.of(tell(
                both.getFirst(),
                both.get(1),
                ", and neither knows how far the other has come: the offsets of one may"
                        + " be below what the other has given out."));
    }

    /** Another node than the one that was polled has the message, and was not asked. */
    private static Optional<Diagnosis> elsewhere(Account account, Object key) {
        var poll = account.evidence().getLast();
        var word = Words.json(account.anomaly().evidence().value());
        var handler = account.handlers(poll).stream().findFirst();
        boolean isPoll = poll.operation().action() instanceof KafkaAction.Poll;
        if (handler.isEmpty() || !isPoll || !account.questions(poll).isEmpty()) return Optional.empty();
        return account.changes().stream()
                .filter(change -> Clues.isOf(change, key)
                        && Words.carries(change.after(), word)
                        && !change.node().equals(poll.server()))
                .findFirst()
                .map(kept -> new Diagnosis(
                                "not asked",
                                kept.node() + " has " + word + " in " + kept.field() + Words.at(kept.place()) + "; "
                                        + poll.server() + " has not, and asked nobody when it was polled"
                                        + account.at(handler.get())
                                        + ".",
                                "What is sent through one node may be polled at any: ask the one that keeps it.")
                        .citing(poll)
                        .citing(kept));
    }

    private static List<Object> messages(Account account, Object key) {
        return account.deeds().stream()
                .filter(Facts.Deed::isOk)
                .map(deed -> deed.operation().action())
                .filter(KafkaAction.Send.class::isInstance)
                .map(action -> ((KafkaAction.Send) action).value())
                .filter(sent -> sent.key().equals(key))
                .map(KafkaAction.Sent::message)
                .toList();
    }

    private static Diagnosis tell(Change one, Change other, String what) {
        return new Diagnosis(
                        "two owners",
                        one.node() + " and " + other.node() + " each append to a " + one.field() + " of their own"
                                + Words.at(other.place()) + what,
                        ONE_DECIDES)
                .citing(one, other);
    }
}
