package bench.story.cause;

import bench.checker.counter.CounterAction;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Steps;
import bench.story.facts.Steps.Step;
import bench.story.facts.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Did steps on a key-value service come between each other, or did it show an old state? */
final class Stores {
    private static final String USE_CAS =
            "Between a read and a write others may write: compare and set instead, and try again where that fails.";
    private static final Map<String, String> OLD_STATE = Map.of(
            "seq-kv",
            "seq-kv may return stale values until the reader itself writes. Write a new value before reading,"
                    + " or ask the node that wrote.",
            "lww-kv",
            "The copies of lww-kv learn from each other only now and then, and it shows any of them, even to who has"
                    + " just written: what must be up to date belongs into lin-kv.");
    private static final String TAKE_PLACE =
            "Who takes a place must know that nobody else did: compare and set it, and look whether that succeeded.";
    private static final String MAKE_ANEW =
            "A compare-and-set knows what it replaces, and not what the new value was made of: make it anew from what"
                    + " was read last.";
    private static final String ONE_STEP =
            "Steps of several messages are not one: write with one what belongs together, or order requests by one"
                    + " node.";

    private final Account account;
    private final Steps steps;

    private Stores(Account account) {
        this.account = account;
        this.steps = new Steps(account);
    }

    static Optional<Diagnosis> of(Account account) {
        var stores = new Stores(account);
        return stores.doneAgain()
                .or(() -> Sums.of(account, stores.steps))
                .or(() -> stores.oldState(step -> true))
                .or(stores::lostUpdate)
                .or(stores::writtenOver)
                .or(stores::interleaved);
    }

    /** For one operation a key was changed twice, since nobody heard that it had been the first time. */
    private Optional<Diagnosis> doneAgain() {
        for (var first : steps.all()) {
            if (!first.changes() || isHeard(first)) continue;
            var again = steps.there(first)
                    .filter(step -> step.changes() && step.position() > first.position())
                    .filter(step -> steps.sameDeed(step, first) || areOfOneTimer(step, first))
                    .filter(step -> changesMore(first, step))
                    .findFirst()
                    .or(() -> doneElsewhere(first));
            if (again.isPresent())
                return Optional.of(doneAgain(first, first.answer().orElseThrow(), again.get()));
        }
        return Optional.empty();
    }

    private Diagnosis doneAgain(Step first, Letter answer, Step again) {
        var refusal = refusalBefore(first.request(), answer);
        var why = refusal.isPresent()
                ? "came behind another one: the request had come twice, and was refused the second time"
                : account.lossOf(answer).isPresent() ? "was lost" : "came too late";
        var diagnosis = new Diagnosis(
                        "done again in a store",
                        first.store() + " did what " + first.request().src() + " asked, but the answer " + why + ", so "
                                + first.request().src() + " did it once more"
                                + Words.at(again.request().place()) + ".",
                        (refusal.isPresent() ? "A refusal may be of a second copy" : "No answer does not mean not done")
                                + ": read what is there before a second try, or let it change nothing.")
                .citing(first.request(), answer, again.request());
        return refusal.map(diagnosis::citing).orElse(diagnosis);
    }

    /** A request that comes twice has two answers, and they may come in any order. */
    private Optional<Letter> refusalBefore(Letter request, Letter answer) {
        return account.answersTo(request).stream()
                .filter(other -> Words.isError(other.body())
                        && account.arrived(other)
                        && account.arrivalsOf(answer).stream()
                                .allMatch(arrival -> account.arrivedBefore(other, arrival.position())))
                .findFirst();
    }

    /** Whether both are of what a node does by itself from time to time. */
    private boolean areOfOneTimer(Step one, Step other) {
        return one.request().src().equals(other.request().src())
                && Objects.equals(one.request().place(), other.request().place())
                && account.deedOf(one.task()).isEmpty()
                && account.deedOf(other.task()).isEmpty();
    }

    /** The same value was put into another place as well, and there is one too many. */
    private Optional<Step> doneElsewhere(Step first) {
        if (!account.anomaly().type().equals("duplicate")) return Optional.empty();
        return account.deedOf(first.task()).map(steps::of).stream()
                .flatMap(List::stream)
                .filter(step -> step.changes() && step.position() > first.position())
                .filter(step ->
                        !step.place().equals(first.place()) && step.written().equals(first.written()))
                .findFirst();
    }

    /** Whether the answer came, before any refusal and before the request was sent again for the same operation. */
    private boolean isHeard(Step step) {
        var deed = account.deedOf(step.task());
        return step.answer()
                .filter(answer -> account.lossOf(answer).isEmpty()
                        && refusalBefore(step.request(), answer).isEmpty())
                .filter(answer -> account.repetitions(step.request()).stream()
                        .noneMatch(again -> again.position() > step.request().position()
                                && account.deedOf(again.task()).equals(deed)
                                && account.arrivalsOf(answer).stream()
                                        .allMatch(arrival -> again.position() < arrival.position())))
                .isPresent();
    }

    /** Whether the second time had an effect that the first had not; where a sum is wrong, it must be too much. */
    private boolean changesMore(Step first, Step again) {
        boolean isOther = !again.written().equals(first.written())
                || steps.there(first)
                        .anyMatch(step -> step.changes()
                                && step.position() > first.position()
                                && step.position() < again.position()
                                && !steps.sameDeed(step, first));
        long delta = account.deedOf(again.task()).map(Clues::delta).orElseGet(again::added);
        return isOther
                && (!account.anomaly().type().equals("wrong final read") || new Clues(account).lacksSuchAs(-delta));
    }

    /** One reads, another writes, and the first writes what it worked out from what it had read. */
    private Optional<Diagnosis> lostUpdate() {
        for (var write : steps.all()) {
            if (!write.is("write")) continue;
            var read = steps.there(write)
                    .filter(step ->
                            step.is("read") && step.position() < write.position() && steps.sameDeed(step, write))
                    .reduce((earlier, later) -> later);
            if (read.isEmpty()) continue;
            var between = steps.there(write)
                    .filter(step -> step.changes()
                            && (step.position() > read.get().position() || showsOther(read.get(), step))
                            && step.position() < write.position()
                            && !steps.sameDeed(step, write))
                    .reduce((earlier, later) -> later);
            if (between.isPresent()) return Optional.of(lostUpdate(read.get(), between.get(), write));
        }
        return Optional.empty();
    }

    private Diagnosis lostUpdate(Step read, Step between, Step write) {
        var why = write.request().src() + " read key " + write.key() + " from " + write.store()
                + Words.at(read.request().place())
                + " and then wrote it" + Words.at(write.request().place()) + "; "
                + (between.position() > read.position()
                        ? "in between "
                        : "but the store showed an old state, and what ")
                + between.request().src() + " had written"
                + (between.position() > read.position() ? " it, and that" : "")
                + " was lost.";
        return new Diagnosis("lost update in a store", why, USE_CAS)
                .citing(read.request(), between.request(), write.request());
    }

    /** A store that need not be up to date was not, in a step that {@code matters}. */
    static Optional<Diagnosis> oldState(Account account, Predicate<Step> matters) {
        return new Stores(account).oldState(matters);
    }

    private Optional<Diagnosis> oldState(Predicate<Step> matters) {
        var newest = new HashMap<List<String>, Step>(); // the last change, by store and key
        for (var step : steps.all()) {
            var last = newest.get(step.place());
            if (step.is("read") && matters.test(step) && last != null && showsOther(step, last))
                return Optional.of(new Diagnosis(
                                "old state of a store",
                                step.store() + " showed " + step.request().src() + " key " + step.key()
                                        + " as it had been before "
                                        + last.request().src() + " wrote "
                                        + Words.value(last.written())
                                        + Words.at(last.request().place()) + ".",
                                OLD_STATE.get(step.store()))
                        .citingAsRight(last.request().position())
                        .citing(step.request()));
            if (step.changes()) newest.put(step.place(), step);
        }
        return Optional.empty();
    }

    private static boolean showsOther(Step read, Step last) {
        return OLD_STATE.containsKey(read.store())
                && read.answer()
                        .map(answer -> !last.written().equals(answer.body().get("value")))
                        .orElse(false);
    }

    /** Two wrote to a place that each of them took for its own, and the first one's message is gone. */
    private Optional<Diagnosis> writtenOver() {
        var value = account.anomaly().evidence().value();
        if (value == null || !new Clues(account).isOneOf(Overwritten.OF_LOSS)) return Optional.empty();
        var word = Words.json(value);
        for (var first : steps.all()) {
            if (!first.changes() || !Words.mentions(first.request().body(), word)) continue;
            var over = steps.there(first)
                    .filter(step -> step.changes() && step.position() > first.position())
                    .filter(step -> !Words.mentions(step.written(), word))
                    .findFirst();
            if (over.isPresent()) return Optional.of(writtenOver(first, word, over.get()));
        }
        return Optional.empty();
    }

    private Diagnosis writtenOver(Step first, String word, Step over) {
        var refused = account.deedOf(over.task()).map(steps::of).stream()
                .flatMap(List::stream)
                .filter(step -> step.is("cas") && !step.changes() && step.position() > over.position())
                .findFirst();
        var why = over.request().src() + " wrote " + Words.value(over.written()) + " to " + first.key() + " in "
                + first.store() + Words.at(over.request().place()) + ", where "
                + first.request().src() + " had put " + word;
        return refused.map(step -> new Diagnosis(
                                "written before the place was taken",
                                why + ": it tried to take that place only then"
                                        + Words.at(step.request().place()) + ", and did not get it.",
                                "Take the place first, and put something there only when it is yours.")
                        .citing(step.request()))
                .orElseGet(() ->
                        new Diagnosis("written over in a store", why + ".", over.is("cas") ? MAKE_ANEW : TAKE_PLACE))
                .citing(first.request(), over.request());
    }

    /** A step of one operation came before one of another, and one of that other before one of the first. */
    private Optional<Diagnosis> interleaved() {
        var evidence = account.evidence();
        boolean areTransactions = evidence.size() > 1
                && evidence.stream().noneMatch(deed -> Clues.steps(deed).isEmpty());
        var others = areTransactions ? evidence : account.deeds();
        return evidence.stream()
                .filter(one -> !(one.operation().action() instanceof CounterAction)) // its steps may come in any order
                .flatMap(one -> others.stream()
                        .filter(other -> !other.equals(one))
                        .flatMap(other -> interleaved(one, other).stream()))
                .findFirst();
    }

    private Optional<Diagnosis> interleaved(Deed deed, Deed another) {
        var first = stepsOf(deed);
        var second = stepsOf(another);
        var conflicting = new ArrayList<Integer>();
        boolean isBefore = false;
        boolean isAfter = false;
        for (var one : first)
            for (var other : second)
                if (one.place().equals(other.place()) && (one.changes() || other.changes())) {
                    conflicting.add(one.request().position());
                    conflicting.add(other.request().position());
                    isBefore |= one.position() < other.position();
                    isAfter |= one.position() > other.position();
                }
        if (!isBefore || !isAfter) return Optional.empty();
        var step = first.getFirst().request();
        return Optional.of(new Diagnosis(
                        "steps in between",
                        step.src() + " takes each step of a "
                                + (Clues.steps(deed).isEmpty() ? "request" : "transaction") + " to " + step.dest()
                                + " by itself" + Words.at(step.place())
                                + "; those of one came between those of the other.",
                        ONE_STEP)
                .citing(conflicting));
    }

    /** Its steps, without those of attempts that came to nothing. */
    private List<Step> stepsOf(Deed deed) {
        var all = steps.of(deed);
        int begin = 0;
        for (int i = 0; i < all.size() && !all.get(i).changes(); i++)
            if (all.get(i).is("cas")) begin = i + 1;
        return all.subList(begin, all.size());
    }
}
