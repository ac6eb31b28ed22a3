package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Steps.Step;
import bench.story.facts.Words;
import bench.trace.Event;
import bench.world.faults.Effect;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Was the same thing made twice because nothing told the two times apart? */
final class Identity {
    private final Account account;
    private final Deed first;
    private final Deed second;
    private final String id;
    private final String place;

    private Identity(Account account, List<Deed> evidence, Object id) {
        this.account = account;
        this.first = evidence.getFirst();
        this.second = evidence.getLast();
        this.id = Words.json(id);
        this.place = account.handlers(second).stream()
                .flatMap(task -> account.lastPlaceOf(task).stream())
                .findFirst()
                .map(Words::at)
                .orElse("");
    }

    static Optional<Diagnosis> of(Account account) {
        var evidence = account.evidence();
        var value = account.anomaly().evidence().value();
        if (!account.anomaly().type().equals("duplicated") || evidence.size() < 2 || value == null)
            return Optional.empty();
        boolean alone = account.letters().stream() // what it was given it may have kept for later
                .noneMatch(letter -> letter.isBetweenServers()
                        && evidence.stream().map(Deed::server).anyMatch(letter.src()::equals));
        var identity = new Identity(account, evidence, value);
        if (alone) return identity.diagnose();
        var served = evidence.stream()
                .filter(deed -> isServed(account, deed, identity.id))
                .toList();
        if (!served.isEmpty())
            return served.size() == 1
                    ? identity.madeUp(served.getFirst()).or(() -> identity.sharedAnswer(served.getFirst()))
                    : Optional.empty();
        return identity.forgot()
                .or(identity::overlapping)
                .or(identity::chosenBeforeAwait)
                .or(() -> identity.first.server().equals(identity.second.server())
                        ? identity.clockWentBack().or(identity::setBack)
                        : Optional.empty());
    }

    /** Whether a service gave the id. */
    private static boolean isServed(Account account, Deed deed, String id) {
        return account.questions(deed).stream()
                .filter(question -> !Facts.isNode(question.dest()))
                .flatMap(question -> account.answerTo(question).stream())
                .anyMatch(answer -> account.arrived(answer) && Words.mentions(answer.body(), id));
    }

    /** One is a service's, and the other was made by a node that had no answer from it. */
    private Optional<Diagnosis> madeUp(Deed served) {
        var other = served.equals(first) ? second : first;
        return account.questions(other).stream()
                .filter(question -> account.gaveUp(question).isPresent())
                .findFirst()
                .map(question -> new Diagnosis(
                                "made up without an answer",
                                question.dest() + " did not answer " + other.server() + Words.at(question.place())
                                        + ", which then made " + id + " itself; " + question.dest()
                                        + " gave the same to "
                                        + served.server() + ".",
                                "Two sources of ids must not be able to give the same: mark whose it is, or refuse.")
                        .citing(question)
                        .citing(first, second));
    }

    /** One asked a service, and the other, which only waited for the same answer, was given the same. */
    private Optional<Diagnosis> sharedAnswer(Deed served) {
        var other = served.equals(first) ? second : first;
        if (!account.questions(other).isEmpty() || !other.server().equals(served.server())) return Optional.empty();
        return account.questions(served).stream()
                .filter(question -> account.awaits().stream()
                        .anyMatch(await -> account.handlers(other).contains(await.task())
                                && account.answerTo(question).stream()
                                        .flatMap(answer -> account.arrivalsOf(answer).stream())
                                        .anyMatch(arrival -> await.contains(arrival.position()))))
                .findFirst()
                .map(question -> new Diagnosis(
                                "one answer for two",
                                served.server() + " asked " + question.dest() + " once" + Words.at(question.place())
                                        + " while two requests waited, and gave both the " + id
                                        + " that it was told" + place + ".",
                                "What is to be new for each request must be asked for, or counted on, for each.")
                        .citing(question)
                        .citing(first, second));
    }

    /** Two nodes count on from where each was told to begin, and the one comes to where the other began. */
    private Optional<Diagnosis> overlapping() {
        var one = beginning(first);
        var other = beginning(second);
        boolean areApart = !first.server().equals(second.server())
                && one.isPresent()
                && other.isPresent()
                && one.get().field().equals(other.get().field())
                && !Objects.equals(one.get().after(), other.get().after());
        if (!areApart) return Optional.empty();
        return Optional.of(new Diagnosis(
                        "ranges overlap",
                        began(one.get()) + Words.at(one.get().place()) + " and " + began(other.get())
                                + ", and both came to " + id + place
                                + ": the one went on into what is the other's.",
                        "Where many numbers are taken at once the next to take some must begin behind the last of"
                                + " them.")
                .citing(first, second)
                .citing(one.get(), other.get()));
    }

    private static String began(Change change) {
        return change.node() + " counted on in " + change.field() + " from " + change.after();
    }

    /** By which what {@code deed} counted by was last set, after its node had asked a service. */
    private Optional<Change> beginning(Deed deed) {
        return account.handlers(deed).stream()
                .flatMap(task -> account.changesBy(task).stream())
                .filter(change -> Words.added(change) == 1)
                .findFirst()
                .flatMap(counted -> account.changes().stream()
                        .filter(change -> change.node().equals(counted.node())
                                && change.field().equals(counted.field())
                                && change.position() < counted.position()
                                && Words.added(change) != 1
                                && account.lettersBy(change.task()).stream()
                                        .anyMatch(letter -> letter.isBetweenServers() && !letter.isBetweenNodes()))
                        .reduce((earlier, later) -> later));
    }

    private Optional<Diagnosis> diagnose() {
        return first.server().equals(second.server()) ? sameNode() : Optional.of(twoNodes());
    }

    private Diagnosis twoNodes() {
        var both = first.server() + " and " + second.server();
        if (id.contains(first.server()) && id.contains(second.server()))
            return new Diagnosis(
                    "parts run together",
                    both + " each made " + id + place
                            + ": it has the node's id in it, but one cannot tell where that ends.",
                    "Put between the parts of an id a sign that none of them can hold.");
        return new Diagnosis(
                "nothing tells nodes apart",
                both + " both generated " + id + place + ".",
                "Give each id a part that is unique to its node, such as the node's id with a separator, or enough"
                        + " random bits.");
    }

    private Optional<Diagnosis> sameNode() {
        return forgot().or(this::chosenBeforeAwait)
                .or(this::clockWentBack)
                .or(this::setBack)
                .or(() -> account.looksIntoNodes() ? Optional.of(sameState()) : Optional.empty());
    }

    /** Whatever a store may have had of it. */
    private Optional<Diagnosis> forgot() {
        if (!first.server().equals(second.server())) return Optional.empty();
        return account.crashOf(first.server(), first.position())
                .filter(crash -> crash < second.position())
                .map(crash -> Stores.oldState(account, step -> isOfSecond(step, crash))
                        .or(() -> loaded(crash))
                        .orElseGet(() -> new Diagnosis(
                                "forgot in a crash",
                                first.server() + " made " + id + " before it crashed and again after it" + place
                                        + ": what it counted by was gone.",
                                "What makes an id new must not come back after a restart: draw it anew, or ask a"
                                        + " store."))
                        .citing(List.of(crash)));
    }

    /** Whether the node that began anew asked for it before it made the second. */
    private boolean isOfSecond(Step step, int crash) {
        return step.request().src().equals(first.server())
                && step.request().position() > crash
                && step.position() < second.endPosition();
    }

    /** What a store had told it when it began anew was behind. */
    private Optional<Diagnosis> loaded(int crash) {
        return account.letters().stream()
                .filter(letter -> letter.position() > crash
                        && letter.position() < second.endPosition()
                        && letter.src().equals(first.server())
                        && letter.type().equals("read")
                        && account.answerTo(letter)
                                .filter(answer -> !Words.isError(answer.body()))
                                .isPresent())
                .findFirst()
                .map(letter -> new Diagnosis(
                                "went on from an old state",
                                first.server() + " made " + id + " before it crashed and again after it" + place
                                        + ": it went on from what " + letter.dest() + " had" + Words.at(letter.place())
                                        + ", and had given out more by then.",
                                "Store the next one before it is given out, or skip what may have been given.")
                        .citing(letter));
    }

    private Optional<Diagnosis> clockWentBack() {
        for (int position = first.position(); position < second.endPosition(); position++)
            if (account.events().get(position) instanceof Event.Began(long time, var act)
                    && act.effect() instanceof Effect.Clock(var node, long offset)
                    && node.equals(first.server()))
                return Optional.of(new Diagnosis(
                                "clock went back",
                                node + " made " + id + " twice" + place + ": in between its clock was set.",
                                "A clock may be set back: let no id rest on time alone.")
                        .citing(List.of(position)));
        return Optional.empty();
    }

    private Optional<Diagnosis> chosenBeforeAwait() {
        return chosenBeforeAwait(first, second).or(() -> chosenBeforeAwait(second, first));
    }

    /** The one was asked for while the other waited, and what they count by went on only after that. */
    private Optional<Diagnosis> chosenBeforeAwait(Deed waiting, Deed other) {
        if (!first.server().equals(second.server())) return Optional.empty();
        var arrived = account.handlers(other).getFirst().position();
        var task = account.handlers(waiting).getFirst();
        return account.awaits().stream()
                .filter(await -> await.task().equals(task) && await.contains(arrived))
                .flatMap(await -> account.changesBy(task).stream()
                        .filter(change -> change.position() > await.endPosition() && Words.added(change) != 0)
                        .limit(1)
                        .map(change -> new Diagnosis(
                                        "chosen before an await",
                                        task.node() + " awaited" + Words.at(await.place()) + " and moved "
                                                + change.field() + " on only then" + Words.at(change.place())
                                                + ": another request that came meanwhile made " + id + " too.",
                                        "Choose a number and move on without an await in between.")
                                .citing(first, second)
                                .citing(change)))
                .findFirst();
    }

    /** The node had again what it had had when it made the first. */
    private Optional<Diagnosis> setBack() {
        var counted = account.handlers(first).stream()
                .flatMap(task -> account.changesBy(task).stream())
                .toList();
        return account.changes().stream()
                .filter(change -> change.position() < second.endPosition())
                .filter(change -> counted.stream()
                        .anyMatch(earlier -> earlier.position() < change.position()
                                && earlier.node().equals(change.node())
                                && earlier.field().equals(change.field())
                                && Objects.equals(earlier.before(), change.after())))
                .findFirst()
                .map(this::whereItFell)
                .map(change -> new Diagnosis(
                                "set back",
                                first.server() + " made " + id + " twice" + place + ": in between " + change.field()
                                        + " had been set back to " + change.after() + Words.at(change.place()) + ".",
                                "What makes an id new may only go on, and never back.")
                        .citing(change));
    }

    /** A number may have gone up again until it was what it had been. */
    private Change whereItFell(Change there) {
        return account.changes().stream()
                .filter(change -> change.node().equals(there.node())
                        && change.field().equals(there.field())
                        && change.position() > first.position()
                        && change.position() <= there.position()
                        && Words.added(change) < 0)
                .findFirst()
                .orElse(there);
    }

    private Diagnosis sameState() {
        var counted = account.handlers(second).stream()
                .flatMap(task -> account.changesBy(task).stream())
                .filter(change -> Words.added(change) != 0)
                .findFirst();
        if (counted.isPresent())
            return new Diagnosis(
                            "not told by the id",
                            first.server() + " made " + id + " twice" + place + ": in between "
                                    + counted.get().field()
                                    + " went on from " + counted.get().before() + " to "
                                    + counted.get().after()
                                    + ", and the id does not show it.",
                            "Look how the id is made of it: it may be rounded, cut off, or the same for several.")
                    .citing(counted.get());
        return new Diagnosis(
                "same state twice",
                first.server() + " made " + id + " twice" + place
                        + ": nothing in it was sure to be another at the second time.",
                "Something in each id must change every time and never come back, such as a counter.");
    }
}
