package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Thrown;
import bench.story.facts.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import node.RpcError;

/** Did a node not take what it was told, since it has no handler for that, or one that ended with an error? */
final class Refused {
    private Refused() {}

    static Optional<Diagnosis> of(Account account) {
        if (account.anomaly().type().equals("exception"))
            return Threw.ofChange(account)
                    .or(() -> ofClients(account, account.deeds()))
                    .or(() -> Threw.of(account));
        var value = account.anomaly().evidence().value();
        var reader = account.evidence().isEmpty()
                ? null
                : account.evidence().getLast().server();
        return ofClients(
                        account,
                        account.deeds().stream() // the node that lacks the value was told it
                                .filter(deed -> value != null
                                        && deed.server().equals(reader)
                                        && Clues.written(deed, null).contains(value))
                                .toList())
                .or(() -> exception(account))
                .or(() -> ofNodes(account));
    }

    private static Optional<Diagnosis> ofClients(Account account, List<Deed> deeds) {
        boolean isOfLog = account.anomaly().type().equals("exception");
        return deeds.stream()
                .flatMap(deed -> account.requests(deed).stream()
                        .flatMap(request -> account.answerTo(request).stream())
                        .filter(answer -> isCrash(answer)
                                && !(isOfLog && answer.passesOnErrorOf().isPresent()))
                        .map(answer -> ended(
                                        deed.server(),
                                        account.at(account.handlers(deed).getLast()),
                                        answer)
                                .citing(deed)))
                .findFirst();
    }

    private static boolean isCrash(Letter answer) {
        return answer.body().path("code").asInt(0) == RpcError.CRASH;
    }

    private static String text(Letter answer) {
        return answer.body().path("text").asString("");
    }

    /** A task that had to do with what is missing ended before it was done. */
    private static Optional<Diagnosis> exception(Account account) {
        if (account.evidence().isEmpty()) return Optional.empty();
        int end = account.evidence().getLast().endPosition();
        return account.thrown().stream()
                .filter(thrown -> thrown.position() < end && matters(account, thrown))
                .findFirst()
                .map(thrown -> Threw.tell(account, thrown));
    }

    private static boolean matters(Account account, Thrown thrown) {
        var value = account.anomaly().evidence().value();
        var cause = thrown.task().cause();
        boolean isOfCopies = account.anomaly().type().equals("diverged");
        if (isOfCopies && value != null) return cause != null && Words.mentions(cause.body(), Words.json(value));
        if (new Clues(account).isOneOf(Overwritten.OF_LOSS) && value != null)
            return cause == null
                    ? thrown.task().node().equals(account.evidence().getFirst().server())
                    : Words.mentions(cause.body(), Words.json(value));
        return account.anomaly().type().equals("wrong final read")
                && cause != null
                && (account.deedOf(thrown.task())
                                .filter(deed -> Clues.delta(deed) != 0)
                                .isPresent()
                        || tellsOfAdds(account, cause));
    }

    private static Optional<Diagnosis> ofNodes(Account account) {
        var value = account.anomaly().evidence().value();
        return account.letters().stream()
                .filter(letter -> letter.isBetweenNodes() && !letter.isAnswer())
                .filter(letter -> value == null
                        ? tellsOfAdds(account, letter) || tellsWhatIsMissing(account, letter)
                        : Words.mentions(letter.body(), Words.json(value)))
                .filter(letter -> account.repetitions(letter).stream()
                        .flatMap(same -> account.answerTo(same).stream())
                        .allMatch(answer -> Words.isError(answer.body())))
                .flatMap(letter -> account.answerTo(letter).flatMap(answer -> tell(account, letter, answer)).stream())
                .findFirst();
    }

    /** For counters: whether it says what was added, or what that came to. */
    private static boolean tellsOfAdds(Account account, Letter letter) {
        var sums = account.changes().stream()
                .filter(new Clues(account)::isOfSum)
                .map(change -> String.valueOf(change.after()));
        var deltas = account.deeds().stream()
                .map(Clues::delta)
                .filter(delta -> delta != 0)
                .map(String::valueOf);
        return Stream.concat(sums, deltas).anyMatch(word -> Words.quotes(letter.body(), word));
    }

    /** Whether it came before a read that the anomaly rests on, to the same node, and says what this read lacks. */
    private static boolean tellsWhatIsMissing(Account account, Letter letter) {
        return account.evidence().stream()
                .filter(reader -> account.handlers(reader).stream()
                        .anyMatch(task ->
                                task.node().equals(letter.dest()) && account.arrivedBefore(letter, task.position())))
                .anyMatch(reader -> account.deeds().stream()
                        .anyMatch(writer -> Clues.unseen(reader, writer)
                                .flatMap(key ->
                                        Clues.written(writer, key).stream().map(value -> Entry.of(key, value)))
                                .anyMatch(entry -> entry.isIn(letter))));
    }

    private static Optional<Diagnosis> tell(Account account, Letter letter, Letter answer) {
        var told = letter.src() + "'s \"" + Words.content(letter.body()) + "\"";
        return switch (answer.body().path("code").asInt(0)) {
            case RpcError.NOT_SUPPORTED ->
                Optional.of(noHandler(letter.dest(), told + Words.at(letter.place()))
                        .citing(letter));
            case RpcError.CRASH ->
                Optional.of(ended(letter.dest(), " at " + told + thrownAt(account, letter), answer)
                        .citing(letter));
            default -> Optional.empty();
        };
    }

    private static String thrownAt(Account account, Letter letter) {
        return account.arrivalsOf(letter).stream()
                .flatMap(arrival -> account.lastPlaceOf(arrival.task()).stream())
                .findFirst()
                .map(Words::at)
                .orElse("");
    }

    static Diagnosis noHandler(String server, String message) {
        return new Diagnosis(
                "no handler",
                server + " has no handler for " + message + ".",
                "Declare a record that implements Request or Notice, and register it with on(...) in the constructor.");
    }

    /** @param answer the error that whoever had asked {@code server} was told */
    static Diagnosis ended(String server, String at, Letter answer) {
        return answer.passesOnErrorOf().isPresent()
                ? new Diagnosis(
                        "refusal let through",
                        "the handler on " + server + " ended" + at + " when " + text(answer) + ".",
                        "An error answer ends the handler that awaits it, unless that catches it: let it try again, or"
                                + " do the rest all the same.")
                : new Diagnosis(
                        "handler threw",
                        "the handler on " + server + " threw an exception" + at + ".",
                        "Its stack trace is in the node's log.");
    }
}
