package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Steps;
import bench.story.facts.Words;
import bench.trace.Place;
import java.util.Optional;

/** Was an add counted, in a store or in a node, of which its client was told that it had failed? */
final class AddedAnyway {
    private AddedAnyway() {}

    static Optional<Diagnosis> of(Account account) {
        if (!account.anomaly().type().equals("aborted add")) return Optional.empty();
        return account.deeds().stream()
                .filter(add -> add.operation().isRefused() && Clues.delta(add) != 0)
                .flatMap(add -> inStore(account, add).or(() -> inNode(account, add)).stream())
                .findFirst();
    }

    private static Optional<Diagnosis> inStore(Account account, Deed add) {
        return new Steps(account)
                .of(add).stream()
                        .filter(step -> step.is("cas") && step.changes() && step.added() == Clues.delta(add))
                        .findFirst()
                        .map(step -> tell(
                                        add,
                                        step.key() + " in " + step.store(),
                                        step.request().place())
                                .citing(step.request()));
    }

    private static Optional<Diagnosis> inNode(Account account, Deed add) {
        return account.changes().stream()
                .filter(change -> account.isFor(change.task(), add)
                        && Words.added(change) == Clues.delta(add)
                        && account.isLastOf(change))
                .findFirst()
                .map(change -> tell(add, change.node() + "'s " + change.field(), change.place())
                        .citing(change));
    }

    private static Diagnosis tell(Deed add, String sum, Place place) {
        return new Diagnosis(
                        "refused and done",
                        add.server() + " told the client that its add had failed, and the " + Clues.delta(add)
                                + " came to " + sum + " all the same" + Words.at(place) + ".",
                        "A definite error promises that it never happens: where it may, answer with an indefinite one,"
                                + " such as 0.")
                .citing(add);
    }
}
