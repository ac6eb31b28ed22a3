package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Steps;
import bench.story.facts.Steps.Step;
import bench.story.facts.Words;
import java.util.Optional;

/** Did a read come while an amount was on its way from a node's memory to a store, and find it in both? */
final class HalfWay {
    private HalfWay() {}

    static Optional<Diagnosis> of(Account account) {
        if (!account.anomaly().type().equals("impossible read")) return Optional.empty();
        var reader = account.evidence().getLast();
        var steps = new Steps(account);
        return steps.of(reader).stream()
                .flatMap(read -> steps.there(read)
                        .filter(step -> step.is("cas") && step.changes() && step.position() < read.position())
                        .flatMap(step -> of(account, reader, read, step).stream()))
                .findFirst();
    }

    /** Who had made {@code step} took as much out of a field that the reader had used, but only after its answer. */
    private static Optional<Diagnosis> of(Account account, Deed reader, Step read, Step step) {
        return account.changesBy(step.request().task()).stream()
                .filter(change -> change.node().equals(reader.server())
                        && change.position() > account.answeredAt(reader)
                        && Words.added(change) == -step.added()
                        && account.looksAt(read.request().task(), change))
                .findFirst()
                .map(change -> new Diagnosis(
                                "counted in both places",
                                change.node() + " put " + step.added() + " into " + step.store()
                                        + Words.at(step.request().place()) + " and awaited the answer before it took"
                                        + " that out of " + change.field() + ". A read came in between"
                                        + Words.at(read.request().place()) + ", and counted both.",
                                "While a handler awaits, others run: what is under way may be in the store already.")
                        .citing(step.request(), read.request())
                        .citing(change));
    }
}
