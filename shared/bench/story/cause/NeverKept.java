package bench.story.cause;

import bench.checker.set.SetAction;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Entry;
import bench.story.facts.Facts.Deed;
import java.util.Collections;
import java.util.Optional;

/** Did a node acknowledge what it neither kept nor told anybody, though it keeps others of the kind? */
final class NeverKept {
    private final Account account;
    private final Deed reader;

    private NeverKept(Account account) {
        this.account = account;
        this.reader = account.evidence().getLast();
    }

    static Optional<Diagnosis> of(Account account) {
        if (account.evidence().isEmpty() || !account.looksIntoNodes()) return Optional.empty();
        var rule = new NeverKept(account);
        var value = account.anomaly().evidence().value();
        var key = account.anomaly().evidence().key();
        return switch (account.anomaly().type()) {
            case "lost", "lost-write", "unseen" ->
                value == null ? Optional.empty() : rule.of(account.evidence().getFirst(), Entry.of(key, value));
            case "nonlinearizable" ->
                account.deeds().stream()
                        .filter(deed -> deed.endPosition() < rule.reader.position() && deed.isOk())
                        .filter(deed -> !Clues.written(deed, key).isEmpty())
                        .reduce((earlier, later) -> later)
                        .flatMap(deed -> rule.of(
                                deed, Entry.of(key, Clues.written(deed, key).getFirst())));
            case "wrong final read" ->
                account.deeds().stream()
                        .filter(deed -> deed.isOk() && new Clues(account).lacksSuchAs(Clues.delta(deed)))
                        .flatMap(deed -> rule.of(deed, null).stream())
                        .findFirst();
            default -> Optional.empty();
        };
    }

    /** @param entry null for what is added to a counter */
    private Optional<Diagnosis> of(Deed told, Entry entry) {
        var handlers = account.handlers(told);
        boolean isKept = account.changes().stream()
                .filter(change -> change.position() < Math.max(told.endPosition(), reader.endPosition()))
                .anyMatch(change -> entry != null && entry.isIn(change) || account.isFor(change.task(), told));
        boolean isSeen = areOthersKept(told);
        boolean isQuiet = account.changes().isEmpty()
                && account.letters().stream()
                        .noneMatch(letter -> letter.isBetweenServers()
                                && letter.position() > told.position()
                                && letter.position() < reader.position());
        if (!told.isOk() || handlers.isEmpty() || isKept || isShown(told) || isToldOn(told) || !isSeen && !isQuiet)
            return Optional.empty();
        var what = entry == null ? "to have added " + Clues.delta(told) : entry.words();
        return Optional.of(new Diagnosis(
                        "never kept",
                        told.server() + " acknowledged " + what
                                + (isSeen ? " but did not store it" : ", but its visible state did not change")
                                + account.at(handlers.getFirst()) + ".",
                        "A handler must carry out the request on every path that replies ok.")
                .citing(told));
    }

    /** Whether a read at the same node had it, though no change was seen: static fields are not looked into. */
    private boolean isShown(Deed told) {
        return account.deeds().stream()
                .filter(deed -> deed.server().equals(told.server()))
                .anyMatch(deed -> deed.operation().action() instanceof SetAction.Read(var values)
                        && values != null
                        && !Collections.disjoint(values, Clues.written(told, null)));
    }

    private boolean isToldOn(Deed told) {
        return account.letters().stream()
                .filter(letter -> letter.isBetweenServers() && letter.task() != null)
                .anyMatch(letter -> account.isFor(letter.task(), told));
    }

    /** Else we cannot look into where the node keeps them, or it may keep them a little later. */
    private boolean areOthersKept(Deed told) {
        return account.deeds().stream()
                .filter(deed -> !deed.equals(told) && deed.server().equals(told.server()))
                .anyMatch(deed -> account.changes().stream()
                        .anyMatch(change -> account.isFor(change.task(), deed)
                                && !change.task().isOfTime()));
    }
}
