package bench.story.cause;

import bench.run.Outcome;
import bench.story.facts.Account;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Words;
import bench.trace.Event;
import java.util.Optional;
import java.util.regex.Pattern;

/** What was a node about when it did what none may do? */
final class Ended {
    private static final Pattern TO_NOBODY = Pattern.compile("^(\\S+) sent a message to (\\S+), which does not exist$");
    private static final Pattern PLACE = Pattern.compile(", at (\\S+:\\d+)$");

    private Ended() {}

    static Optional<Diagnosis> of(Account account) {
        if (!account.anomaly().type().equals(Outcome.NODE_FAILURE)) return Optional.empty();
        var what = account.anomaly().text();
        var toNobody = TO_NOBODY.matcher(what);
        if (toNobody.matches())
            return account.letters().stream()
                    .filter(letter -> letter.src().equals(toNobody.group(1))
                            && letter.dest().equals(toNobody.group(2)))
                    .findFirst()
                    .map(letter -> diagnosis(what + Words.at(letter.place())).citing(letter));
        var told = PLACE.matcher(what).replaceFirst(" ($1)");
        return Optional.of(handled(account)
                .map(letter -> diagnosis(told + ", when it handled " + letter.src() + "'s " + letter.type())
                        .citing(letter))
                .orElseGet(() -> diagnosis(told)));
    }

    private static Diagnosis diagnosis(String what) {
        return new Diagnosis("node failure", what + ".", null);
    }

    /** The message that came last, with which the run ended; nothing where a timer went off after it, or an await was over. */
    private static Optional<Letter> handled(Account account) {
        return account.events().reversed().stream()
                .filter(event -> event instanceof Event.Received
                        || event instanceof Event.Woke
                        || event instanceof Event.Resumes)
                .findFirst()
                .flatMap(event -> event instanceof Event.Received received
                        ? account.letters().stream()
                                .filter(letter -> letter.number() == received.message())
                                .findFirst()
                        : Optional.empty());
    }
}
