package bench.story.cause;

import bench.story.facts.Account;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Facts.Letter;
import bench.story.facts.Words;
import bench.trace.Event;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Do nodes that clients take for one know nothing of each other? */
final class Apart {
    private Apart() {}

    static Optional<Diagnosis> of(Account account) {
        var acknowledged = account.evidence().stream().filter(Deed::isOk).toList();
        var nodes = acknowledged.stream().map(Deed::server).distinct().sorted().toList();
        var letters = account.letters().stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer())
                .toList();
        if (nodes.size() < 2 || letters.stream().anyMatch(Letter::isBetweenNodes) || haveKeysInCommon(letters))
            return Optional.empty();
        if (account.isMinimal() && account.events().stream().anyMatch(Event.Lost.class::isInstance))
            return Optional.empty(); // it takes a lost message to fail, so they do talk
        var what = letters.isEmpty()
                ? " told neither each other nor a store what clients had written: "
                : " never told each other what clients had written, nor used the same key of a store"
                        + Words.at(letters.getLast().place()) + ": ";
        return Optional.of(new Diagnosis(
                        "nothing shared",
                        String.join(" and ", nodes) + what + "each has its own data.",
                        "What is written at one node may be read at any: the nodes have to tell each other.")
                .citing(acknowledged.toArray(Deed[]::new)));
    }

    private static boolean haveKeysInCommon(List<Letter> toStores) {
        return toStores.stream()
                .collect(Collectors.groupingBy(
                        letter -> List.of(letter.dest(), letter.body().path("key")),
                        Collectors.mapping(Letter::src, Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(nodes -> nodes.size() > 1);
    }
}
