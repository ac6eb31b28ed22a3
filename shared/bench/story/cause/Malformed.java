package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Facts.Arrival;
import bench.story.facts.Facts.Await;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.util.Comparator;
import java.util.Optional;

/** Why did a client get what is no answer to it? */
final class Malformed {
    private final Account account;
    private final Letter answer;

    private Malformed(Account account, Letter answer) {
        this.account = account;
        this.answer = answer;
    }

    static Optional<Diagnosis> of(Account account) {
        if (!account.anomaly().type().equals("malformed answer")) return Optional.empty();
        return account.requests(account.evidence().getFirst()).stream()
                .flatMap(request -> account.answerTo(request).stream())
                .reduce((earlier, later) -> later)
                .map(answer -> new Malformed(account, answer))
                .map(malformed -> malformed.ofAnotherQuestion().orElseGet(malformed::asItIs));
    }

    /** Did the node go on with what another one had told it for somebody else? */
    private Optional<Diagnosis> ofAnotherQuestion() {
        var asker = answer.task();
        return account.awaits().stream()
                .filter(await -> await.task().equals(asker) && await.endPosition() < answer.position())
                .reduce((earlier, later) -> later)
                .flatMap(this::heardLast)
                .filter(heard -> isForAnother(heard, asker))
                .flatMap(heard -> account.lettersBy(asker).stream()
                        .filter(question -> question.dest().equals(heard.src()))
                        .findFirst()
                        .map(question -> mixedUp(heard, question)));
    }

    private Optional<Letter> heardLast(Await await) {
        return account.letters().stream()
                .flatMap(letter -> account.arrivalsOf(letter).stream())
                .filter(arrival ->
                        arrival.task().node().equals(await.task().node()) && await.contains(arrival.position()))
                .max(Comparator.comparing(Arrival::position))
                .map(Arrival::letter);
    }

    private static boolean isForAnother(Letter heard, Task asker) {
        var question = heard.task() == null ? null : heard.task().cause();
        return question != null
                && question.task() != null
                && question.src().equals(asker.node())
                && !question.task().equals(asker);
    }

    private Diagnosis mixedUp(Letter heard, Letter question) {
        var earlier = heard.task().cause();
        return new Diagnosis(
                        "answer to another question",
                        answer.src() + " asked " + heard.src() + " \"" + Words.content(question.body()) + "\""
                                + Words.at(question.place()) + ", and took for the answer what " + heard.src()
                                + " said to its earlier \"" + Words.content(earlier.body()) + "\".",
                        "An answer may come when nobody waits for it any more: let it name its question, as those of"
                                + " rpc() do, and drop what names none that is open.")
                .citing(earlier, heard, question);
    }

    private Diagnosis asItIs() {
        var wrong = account.anomaly().text().replaceFirst("^.* sent a malformed reply to \\S+: ", "");
        return new Diagnosis(
                        "malformed answer",
                        answer.src() + "'s answer" + account.at(answer.task()) + " is none: " + wrong + ".",
                        "An answer has all the fields that its client reads; the stage's chapter lists them.")
                .citing(account.evidence().getFirst());
    }
}
