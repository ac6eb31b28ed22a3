package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Facts.Change;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Task;
import bench.story.facts.Words;
import java.util.Optional;

/** Was a request refused for a flag that an earlier one had set, and had not set back when it failed? */
final class StillSet {
    private StillSet() {}

    /** @param handler which refused {@code deed} */
    static Optional<Diagnosis> of(Account account, Deed deed, Task handler) {
        if (account.awaits().stream().anyMatch(await -> await.task().equals(handler))) return Optional.empty();
        return account.changes().stream()
                .filter(change -> change.node().equals(deed.server())
                        && "true".equals(String.valueOf(change.after()))
                        && account.isLastOf(change)
                        && account.looksAt(handler, change))
                .flatMap(change -> account
                        .deedOf(change.task())
                        .filter(other -> !other.isOk() && account.answeredAt(other) < deed.position())
                        .map(other -> tell(account, deed, handler, change).citing(other, deed))
                        .stream())
                .findFirst();
    }

    private static Diagnosis tell(Account account, Deed deed, Task handler, Change change) {
        return new Diagnosis(
                        "left behind",
                        "a request on " + deed.server() + " set " + change.field() + Words.at(change.place())
                                + ", and failed before it had set that back. So " + deed.server() + " refused "
                                + deed.client() + "'s" + account.at(handler) + ".",
                        "An await may throw: give back in a finally what was taken before it.")
                .citing(change);
    }
}
