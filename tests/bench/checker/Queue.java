package bench.checker;

import bench.checker.linearizable.Model;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A first-in, first-out queue: a model that has little in common with a register. */
final class Queue implements Model<List<Integer>, Queue.Step> {
    sealed interface Step {}

    record Put(int element) implements Step {}

    record Took(int element) implements Step {}

    /** One of unknown outcome: nobody knows which element it took. */
    record Take() implements Step {}

    record FoundEmpty() implements Step {}

    record Clear() implements Step {}

    @Override
    public List<Integer> initial() {
        return List.of();
    }

    @Override
    public Optional<List<Integer>> step(List<Integer> elements, Step operation) {
        var first = elements.stream().findFirst();
        return switch (operation) {
            case Put(int element) ->
                Optional.of(Stream.concat(elements.stream(), Stream.of(element)).toList());
            case Took(int element) -> first.filter(found -> found == element).map(_ -> rest(elements));
            case Take _ -> first.map(_ -> rest(elements));
            case FoundEmpty _ -> elements.isEmpty() ? Optional.of(elements) : Optional.empty();
            case Clear _ -> Optional.of(List.of());
        };
    }

    private static List<Integer> rest(List<Integer> elements) {
        return elements.subList(1, elements.size());
    }

    @Override
    public boolean isReadOnly(Step operation) {
        return operation instanceof FoundEmpty;
    }

    @Override
    public boolean isOverwriting(Step operation) {
        return operation instanceof Clear;
    }
}
