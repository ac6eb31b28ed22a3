package bench.story.cause;

import bench.checker.txn.MicroOp;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Words;
import java.util.Optional;
import java.util.stream.IntStream;

/** Does a transaction read what its own writes rule out, with nobody else's in between? */
final class OwnSteps {
    private final Account account;
    private final Deed deed;

    private OwnSteps(Account account, Deed deed) {
        this.account = account;
        this.deed = deed;
    }

    static Optional<Diagnosis> of(Account account) {
        if (account.evidence().isEmpty()
                || account.handlers(account.evidence().getFirst()).isEmpty()) return Optional.empty();
        var steps = new OwnSteps(account, account.evidence().getFirst());
        return switch (account.anomaly().type()) {
            case "internal" -> steps.tooEarly().or(steps::missing);
            case "own-future" -> steps.tooEarly();
            default -> Optional.empty();
        };
    }

    /** A read after a write does not show it. */
    private Optional<Diagnosis> missing() {
        var steps = Clues.steps(deed);
        return IntStream.range(0, steps.size())
                .filter(i -> steps.get(i).isRead())
                .boxed()
                .flatMap(i -> steps.subList(0, i).reversed().stream()
                        .filter(step -> step.key().equals(steps.get(i).key()))
                        .findFirst()
                        .filter(step -> !step.isRead() && !shows(steps.get(i), step) && isNobodyElses(steps.get(i)))
                        .map(write -> tell(
                                "own write not seen",
                                steps.get(i),
                                ", though the same transaction had written " + Words.json(write.value())
                                        + " there just before",
                                "A transaction must see its own writes: reads have to look there first, with the"
                                        + " same key."))
                        .stream())
                .findFirst();
    }

    /** A read before a write shows it. */
    private Optional<Diagnosis> tooEarly() {
        var steps = Clues.steps(deed);
        return IntStream.range(0, steps.size())
                .filter(i -> steps.get(i).isRead())
                .boxed()
                .flatMap(i -> steps.subList(i, steps.size()).stream()
                        .filter(step ->
                                !step.isRead() && step.key().equals(steps.get(i).key()))
                        .filter(write -> shows(steps.get(i), write))
                        .map(write -> tell(
                                "own write too early",
                                steps.get(i),
                                ", and the same transaction writes " + Words.json(write.value())
                                        + " there only after that",
                                "The steps of a transaction happen in the order in which they stand.")))
                .findFirst();
    }

    private static boolean shows(MicroOp read, MicroOp write) {
        return write.value().equals(read.value()) || read.elements().contains(write.value());
    }

    /** Whether what was read was not written by another transaction while this one was under way. */
    private boolean isNobodyElses(MicroOp read) {
        return account.deeds().stream()
                .filter(other -> !other.equals(deed)
                        && other.position() < deed.endPosition()
                        && other.endPosition() > deed.position())
                .flatMap(other -> Clues.written(other, read.key()).stream())
                .noneMatch(
                        value -> value.equals(read.value()) || read.elements().contains(value));
    }

    private Diagnosis tell(String cause, MicroOp read, String why, String advice) {
        return new Diagnosis(
                        cause,
                        deed.server() + " answered the read of key " + Words.json(read.key()) + " with "
                                + (read.value() == null ? "nil" : Words.json(read.value())) + why
                                + account.at(account.handlers(deed).getFirst()) + ".",
                        advice)
                .citing(deed)
                .citing(account.changesBy(account.handlers(deed).getFirst()).stream()
                        .filter(change -> Clues.isOf(change, read.key()))
                        .map(change -> change.position())
                        .toList());
    }
}
