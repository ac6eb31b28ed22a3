package bench.explain.why;

import bench.checker.Evidence;
import bench.slice.Location;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the values of a reply that the checker's evidence is about. */
final class ReplyValues {
    private static final int MAX_VALUES = 2;

    private ReplyValues() {}

    static Stream<Step> leaves(Step part) {
        return part.parts().isEmpty() ? Stream.of(part) : part.parts().stream().flatMap(ReplyValues::leaves);
    }

    /** @param request the event that sent the request, whose values the reply may merely repeat */
    static List<Step> of(Step body, int request, Evidence evidence) {
        List<Step> ofKey = under(body, String.valueOf(evidence.key())).toList();
        List<Step> computed = (ofKey.isEmpty() || evidence.key() == null ? body.parts() : ofKey)
                .stream()
                        .flatMap(ReplyValues::leaves)
                        .filter(leaf -> !isEcho(leaf, request))
                        .toList();
        // A long reply may hold an offset with the same digits, but only the value itself came from a message.
        OptionalInt named = IntStream.range(0, computed.size())
                .filter(index -> computed.get(index).origin().is(Kind.SENT))
                .filter(index -> computed.get(index)
                        .scalar()
                        .equals(Optional.ofNullable(evidence.value()).map(String::valueOf)))
                .max();
        if (named.isEmpty() && computed.size() > 1) {
            return List.of(); // Any choice among them would be a guess.
        }
        // An offset or a key stands before its value.
        int end = named.orElse(computed.size() - 1) + 1;
        return computed.subList(Math.max(0, end - MAX_VALUES), end).reversed();
    }

    /** Finds the entries for a key, and the tuples such as {@code [r 9 701]}. */
    private static Stream<Step> under(Step part, String key) {
        boolean isEntry = part.location().map(Location::key).equals(Optional.of(key));
        boolean isTuple =
                part.parts().size() == 3 && part.parts().get(1).scalar().equals(Optional.of(key));
        return isEntry || isTuple ? Stream.of(part) : part.parts().stream().flatMap(inner -> under(inner, key));
    }

    private static boolean isEcho(Step leaf, int request) {
        Step origin = leaf.origin();
        boolean isLabel = origin.is(Kind.CONSTANT) && StepText.value(origin).startsWith("\"");
        boolean wasStored = leaf.copies().stream().anyMatch(copy -> copy.isChange() && copy.touchesState());
        return isLabel || origin.is(Kind.SENT) && origin.event() == request && !wasStored;
    }
}
