package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import node.RpcError;

/** Why was an operation refused, or not answered at all? */
final class Unanswered {
    private static final List<String> TYPES =
            List.of("unavailable", "never ok", "unanswered", "mostly unanswered", "unresponsive");
    private static final Duration HALF_A_CLIENTS_PATIENCE = Duration.ofMillis(2_500);
    private static final String DO_NOT_WAIT =
            "Who must always answer cannot wait for others: answer from what is there, and tell the others afterwards.";

    private static final String ABOUT_ERROR =
            "Trying again helps only where something can change: do something about this error instead.";
    private static final String ABOUT_ANSWER =
            "Trying again helps only where something can change. Is it an answer that the asker can read? A null is"
                    + " none where its record has a value.";

    private final Account account;
    private final Deed deed;
    private final String server;

    private Unanswered(Account account, Deed deed) {
        this.account = account;
        this.deed = deed;
        this.server = deed.server();
    }

    static Optional<Diagnosis> of(Account account) {
        if (account.anomaly().type().equals("never-read")) return ofLastRead(account);
        if (!TYPES.contains(account.anomaly().type()) || account.evidence().isEmpty()) return Optional.empty();
        return new Unanswered(account, account.evidence().getFirst()).diagnose();
    }

    /** A value is never read where the reads after it fail. */
    private static Optional<Diagnosis> ofLastRead(Account account) {
        return account.deeds().reversed().stream()
                .filter(read -> !read.isOk() && !Clues.writes(read))
                .findFirst()
                .flatMap(read -> new Unanswered(account, read).diagnose().map(found -> found.citing(read)));
    }

    private Optional<Diagnosis> diagnose() {
        var requests = account.requests(deed);
        if (requests.isEmpty()) return Optional.empty();
        var request = requests.getLast();
        var loss = account.lossOf(request);
        if (loss.isPresent())
            return Optional.of(new Diagnosis(
                    "down",
                    Words.clause(loss.get()) + ", so nobody answered.",
                    "Nobody can answer for a node that is down."));
        var handlers = account.handlers(deed);
        if (handlers.isEmpty()) return Optional.empty();
        var handler = handlers.getLast();
        return account.answerTo(request)
                .map(answer -> answered(handler, answer))
                .orElseGet(() -> silent(handler));
    }

    private Optional<Diagnosis> answered(Task handler, Letter answer) {
        if (account.arrivedBefore(answer, deed.endPosition())) return refused(handler, answer);
        long onItsWayNanos = handler.nanos() - deed.nanos();
        if (onItsWayNanos > HALF_A_CLIENTS_PATIENCE.toNanos())
            return Optional.of(new Diagnosis(
                    "came late",
                    server + " got the request only after " + Words.time(onItsWayNanos)
                            + ", and the client had gone when its answer came.",
                    "A request waits behind the messages that are on their way to its node, and while that is"
                            + " held up."));
        if (Words.isError(answer.body())) return refused(handler, answer);
        return lastAwait(handler, deed).map(await -> waiting(await, "the client had gone when it answered"));
    }

    private Optional<Diagnosis> refused(Task handler, Letter answer) {
        int code = answer.body().path("code").asInt(0);
        var place = account.lastPlaceOf(handler);
        if (code == RpcError.KEY_DOES_NOT_EXIST && account.deeds().stream().noneMatch(Unanswered::isWrite))
            return Optional.empty(); // that is right, and what is wrong with the others does not show here
        // Where some line of the node's own was at work, that refused.
        if (code == RpcError.NOT_SUPPORTED && place.isEmpty())
            return Optional.of(Refused.noHandler(server, "this request"));
        if (code == RpcError.MALFORMED_REQUEST && place.isEmpty())
            return Optional.of(new Diagnosis(
                            "does not fit its record",
                            server + " has a record for this request, and the request does not fit it: "
                                    + answer.body().path("text").asString("") + ".",
                            "Give the record's components the names and types of these fields. A JsonNode takes any"
                                    + " value, and an Optional may be null or missing.")
                    .citing(deed));
        var ended = Optional.of(Refused.ended(server, place.map(Words::at).orElse(""), answer))
                .filter(any -> code == RpcError.CRASH);
        if (ended.isPresent() && answer.passesOnErrorOf().isEmpty()) return ended;
        return overtaken(handler, answer)
                .or(() -> passedOn(handler, answer))
                .or(() -> ended)
                .or(() -> leftBehind(handler, answer))
                .or(() -> StillSet.ofRefusal(account, deed, handler))
                .or(() -> lastAwait(handler, deed)
                        .filter(await -> !hasAllAnswers(handler, answer.position()))
                        .map(await -> waiting(
                                await,
                                "it gave up after " + Words.time(answer.nanos() - handler.nanos())
                                        + " and answered with an error")))
                .or(() -> place.map(line -> new Diagnosis(
                        "refused",
                        server + " itself refused it, with \"" + Words.answer(answer.body()) + "\"" + Words.at(line)
                                + ".",
                        "Refuse what cannot be done, and nothing else.")));
    }

    /** What it had asked was refused, and it told the client so at once. */
    private Optional<Diagnosis> passedOn(Task handler, Letter answer) {
        return account.questions(deed).stream()
                .reduce((earlier, later) -> later)
                .filter(question -> account.answerTo(question)
                        .filter(refusal ->
                                Words.isError(refusal.body()) && account.arrivedBefore(refusal, answer.position()))
                        .isPresent())
                .map(question -> new Diagnosis(
                                "refusal passed on",
                                question.dest() + " refused " + server + "'s \"" + Words.content(question.body()) + "\""
                                        + Words.at(question.place()) + ", and " + server + " told the client so.",
                                "Is it asked in the way in which it was written: the same key, of the same type, in the"
                                        + " same store?")
                        .citing(deed)
                        .citing(question));
    }

    private static boolean isWrite(Deed other) {
        return other.isOk() && Clues.writes(other);
    }

    /** Whether nobody whom it had asked something owed it an answer by then. */
    private boolean hasAllAnswers(Task task, int position) {
        return account.lettersBy(task).stream()
                .filter(letter -> letter.isBetweenServers() && letter.isRequest())
                .allMatch(letter -> account.isAnsweredBefore(letter, position));
    }

    /**
     * What an earlier operation, which had failed by then, put under one of this one's keys, and nobody took away. The value that
     * it wrote may be there rightly.
     */
    private Optional<Diagnosis> leftBehind(Task handler, Letter answer) {
        if (!hasAllAnswers(handler, answer.position())) return Optional.empty();
        return account.changes().stream()
                .filter(change -> Clues.steps(deed).stream().anyMatch(step -> Clues.isOf(change, step.key()))
                        && change.after() != null
                        && change.position() < answer.position()
                        && account.isLastOf(change))
                .flatMap(change -> account
                        .deedOf(change.task())
                        .filter(other -> !other.isOk() && other.endPosition() < deed.position())
                        .filter(other -> Clues.written(other, null).stream()
                                .noneMatch(value -> Words.carries(change.after(), Words.json(value))))
                        .map(other -> new Diagnosis(
                                        "left behind",
                                        server + " refused " + deed.client() + "'s request with \""
                                                + Words.answer(answer.body()) + "\"" + account.at(handler) + ". "
                                                + change.node() + " still had " + change.field()
                                                + Words.at(change.place())
                                                + " from an earlier one, which had failed by then.",
                                        "Whoever ends early must give back what it has taken, on all nodes.")
                                .citing(other, deed)
                                .citing(change))
                        .stream())
                .findFirst();
    }

    /** A compare-and-set found that somebody else had been there since the value was read, and the client was told so. */
    private Optional<Diagnosis> overtaken(Task handler, Letter answer) {
        var asked = account.lettersBy(handler).stream()
                .filter(letter -> letter.isBetweenServers() && letter.body().has("msg_id"))
                .reduce((earlier, later) -> later)
                .filter(letter -> letter.type().equals("cas"));
        var refusal = asked.flatMap(account::answerTo)
                .filter(found -> found.body().path("code").asInt(0) == RpcError.PRECONDITION_FAILED)
                .filter(found -> account.arrivedBefore(found, answer.position()));
        if (refusal.isEmpty()) return Optional.empty();
        var cas = asked.get();
        var key = cas.body().path("key");
        var other = account.letters().stream()
                .filter(letter -> letter.dest().equals(cas.dest())
                        && !letter.equals(cas)
                        && letter.body().path("key").equals(key)
                        && !letter.type().equals("read")
                        && letter.position() < refusal.get().position()
                        && account.answerTo(letter)
                                .filter(found -> found.position() > handler.position()
                                        && found.position() < refusal.get().position()
                                        && found.type().endsWith("_ok"))
                                .isPresent())
                .reduce((earlier, later) -> later);
        return other.map(winner -> new Diagnosis(
                        "overtaken",
                        server + "'s compare-and-set of " + Words.value(key) + " in " + cas.dest()
                                + Words.at(cas.place()) + " failed, since "
                                + (winner.src().equals(server) ? "another request of its own" : winner.src())
                                + " had changed it meanwhile" + Words.at(winner.place())
                                + "; and " + server + " refused the client's request instead of trying again.",
                        "Who comes second must try again with what is there now; and who must always answer cannot"
                                + " let one place decide who comes first.")
                .citing(deed)
                .citing(winner, cas));
    }

    private Optional<Diagnosis> silent(Task handler) {
        var await = lastAwait(handler, deed);
        var other = waitingToo();
        if (other.isPresent() && await.isPresent()) return Optional.of(deadlock(other.get(), await.get()));
        var ended = await.flatMap(this::notLetGo);
        if (ended.isPresent()) return ended;
        return Optional.of(await.map(last -> waiting(last, "the client had gone before it could answer"))
                .orElseGet(() -> new Diagnosis(
                        "no answer sent",
                        "the handler on " + server + " came to its end without an answer" + account.at(handler) + ".",
                        "Every way through a handler must end with an answer.")));
    }

    /** It waits for ever, with nobody at work who could end that, and a request before it had ended with an error. */
    private Optional<Diagnosis> notLetGo(Await await) {
        boolean isLeft = isForEver(await)
                && hasAllAnswers(await.task(), await.endPosition())
                && account.awaits().stream()
                        .filter(other -> other.task().node().equals(server) && other.contains(deed.endPosition()))
                        .allMatch(other -> Objects.equals(other.place(), await.place()));
        return account.deeds().stream()
                .filter(other -> isLeft
                        && other.position() < deed.position()
                        && other.server().equals(server)
                        && !other.isOk()
                        && account.answeredAt(other) < other.endPosition())
                .findFirst()
                .map(other -> new Diagnosis(
                                "left behind",
                                server + " waited" + Words.at(await.place())
                                        + " for something that did not come, and had nothing else under way. A request"
                                        + " before it had ended with an error"
                                        + account.at(account.handlers(other).getLast()) + ".",
                                "Whoever others wait for must let them go on also when it fails: do that in a finally.")
                        .citing(other, deed));
    }

    /** Another request that was never answered either, where nothing was lost and no store was asked for long. */
    private Optional<Deed> waitingToo() {
        boolean isCalm = account.losses().isEmpty()
                && account.letters().stream()
                        .filter(letter -> letter.isRequest() && !Facts.isNode(letter.dest()))
                        .allMatch(letter -> account.answerTo(letter).isPresent());
        return account.deeds().stream()
                .filter(other -> isCalm
                        && !other.equals(deed)
                        && isWaiting(deed)
                        && isWaiting(other)
                        && mayHaveTaken(other)
                        && other.position() < deed.endPosition()
                        && !account.requests(other).isEmpty()
                        && account.requests(other).stream()
                                .allMatch(request -> account.answerTo(request).isEmpty()))
                .findFirst();
    }

    /** Who has only asked stores, and changed nothing there or at home, has nothing that another could wait for. */
    private boolean mayHaveTaken(Deed open) {
        var questions = account.questions(open);
        return questions.isEmpty()
                || account.handlers(open).stream()
                        .anyMatch(task -> !account.changesBy(task).isEmpty())
                || questions.stream()
                        .anyMatch(letter ->
                                letter.isBetweenNodes() || !letter.type().equals("read") && !isRefused(letter));
    }

    private boolean isWaiting(Deed open) {
        return account.handlers(open).stream()
                .flatMap(handler -> lastAwait(handler, open).stream())
                .anyMatch(await -> await.endPosition() >= open.endPosition());
    }

    private Diagnosis deadlock(Deed other, Await await) {
        return new Diagnosis(
                        "wait for each other",
                        "the requests of " + deed.client() + " and " + other.client() + " both wait to the end"
                                + Words.at(await.place()) + ", and no message was lost: each may have what the other"
                                + " waits for.",
                        "Who needs several things takes them in an order that is the same for all, or gives back what"
                                + " it has.")
                .citing(deed, other);
    }

    /** What {@code handler} awaited last before the client of {@code asked} had gone. */
    private Optional<Await> lastAwait(Task handler, Deed asked) {
        return account.awaits().stream()
                .filter(await -> await.task().equals(handler) && await.position() < asked.endPosition())
                .reduce((earlier, later) -> later);
    }

    /** Whether only the end of the run ended it. */
    private boolean isForEver(Await await) {
        return await.endNanos() >= account.events().getLast().timeNanos();
    }

    private String howLong(Await await) {
        if (isForEver(await)) return "to the end";
        var awaits = account.awaits().stream()
                .filter(other -> other.task().equals(await.task()) && other.position() <= await.position())
                .toList();
        long nanos = awaits.stream()
                .mapToLong(each -> each.endNanos() - each.nanos())
                .sum();
        return Words.time(nanos) + (awaits.size() > 1 ? ", " + awaits.size() + " times one after the other" : "");
    }

    private Diagnosis waitingForNobody(Await await, String end) {
        return new Diagnosis(
                "waits too long",
                server + " waited " + howLong(await) + Words.at(await.place()) + "; " + end + ".",
                DO_NOT_WAIT);
    }

    /**
     * What keeps a loop going that asked {@code last} last. A read only prepares the next attempt: where a change was refused in
     * the same round, it is that.
     */
    private Letter obstacle(Letter last) {
        if (!last.type().equals("read")
                || account.answerTo(last).filter(account::arrived).isEmpty()) return last;
        var earlier = account.lettersBy(last.task()).reversed().stream()
                .filter(letter -> letter.position() < last.position())
                .toList();
        var round = earlier.stream()
                .takeWhile(letter -> !Words.content(letter.body()).equals(Words.content(last.body())))
                .toList();
        return round.stream()
                .filter(letter ->
                        round.size() < earlier.size() && !letter.type().equals("read") && isRefused(letter))
                .findFirst()
                .orElse(last);
    }

    private boolean isRefused(Letter letter) {
        return account.answerTo(letter)
                .filter(answer -> Words.isError(answer.body()))
                .isPresent();
    }

    private Diagnosis waiting(Await await, String end) {
        var asked = account.lettersBy(await.task()).stream()
                .filter(letter -> letter.isBetweenServers() && letter.position() < await.position())
                .filter(letter -> letter.body().has("msg_id")) // it wants an answer
                .reduce((earlier, later) -> later);
        if (asked.isEmpty()) return waitingForNobody(await, end);
        var letter = obstacle(asked.get());
        var answers = account.repetitions(letter).stream()
                .flatMap(same -> account.answerTo(same).stream())
                .filter(account::arrived)
                .toList();
        boolean areSame = answers.stream()
                        .map(answer -> Words.answer(answer.body()))
                        .distinct()
                        .count()
                == 1;
        if (areSame && answers.size() > 1)
            return new Diagnosis(
                            "asks in vain",
                            server + " asked " + letter.dest() + " again and again" + Words.at(letter.place())
                                    + "; each time the answer was \""
                                    + Words.answer(answers.getFirst().body()) + "\".",
                            Words.isError(answers.getFirst().body()) ? ABOUT_ERROR : ABOUT_ANSWER)
                    .citing(letter);
        if (account.isAnsweredBefore(letter, await.position())) return waitingForNobody(await, end);
        var lost = account.lossOf(letter)
                .or(() -> account.answerTo(letter).flatMap(account::lossOf))
                .map(loss -> "; " + Words.clause(loss))
                .orElse("");
        return new Diagnosis(
                        "waits for others",
                        server + " answers only when " + letter.dest() + " has" + Words.at(await.place()) + lost
                                + ", and " + end + ".",
                        DO_NOT_WAIT)
                .citing(letter);
    }
}
