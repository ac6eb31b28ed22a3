package bench.slice;

import bench.slice.Step.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A dynamic backward slice: the steps that some given steps depended on. */
public final class Slice {
    private static final int OPERAND = 1;

    /** An operand that only chose among values, such as a key or an index, is further away than the value. */
    private static final int CHOICE = 2;

    private static final int CONTROL = 2;
    private static final int MAX_WITHIN_TASK = 60;

    public record Reached(Step step, int distance) {}

    private Slice() {}

    /** Returns the nearest steps of one task whose values went into the given ones. */
    public static List<Step> withinTask(List<Step> starts) {
        var found = new ArrayList<>(starts);
        for (int i = 0; i < found.size() && i < MAX_WITHIN_TASK; i++) {
            Step next = found.get(i);
            Stream.of(
                            next.source().stream(),
                            next.operands().stream(),
                            next.inputs().stream().filter(input -> !input.isChange()))
                    .flatMap(steps -> steps)
                    .map(input -> input.is(Kind.SENT) ? input.source().orElse(input) : input)
                    .filter(input -> input.task() == next.task() && !found.contains(input))
                    .forEach(found::add);
        }
        return found;
    }

    /** Returns at most {@code limit} steps, the nearest first. A copy is as near as its source. */
    public static List<Reached> of(List<Step> starts, int limit) {
        var pending = new PriorityQueue<>(Comparator.comparingInt(Reached::distance)
                .thenComparingInt(each -> -each.step().id()));
        starts.forEach(start -> pending.add(new Reached(start, 0)));
        var reached = new LinkedHashMap<Step, Reached>();
        while (!pending.isEmpty() && reached.size() < limit) {
            Reached next = pending.remove();
            Step step = next.step();
            if (!reached.containsKey(step)) {
                reached.put(step, next);
                BiConsumer<Step, Integer> follow =
                        (other, cost) -> pending.add(new Reached(other, next.distance() + cost));
                int cost = step.source == null ? OPERAND : CHOICE;
                step.source().ifPresent(source -> follow.accept(source, 0));
                step.operands().forEach(operand -> follow.accept(operand, cost));
                step.inputs().forEach(input -> follow.accept(input, cost));
                step.control().ifPresent(control -> follow.accept(control, CONTROL));
                if (step.is(Kind.SENT)) {
                    step.parts().forEach(part -> follow.accept(part, OPERAND));
                }
            }
        }
        return List.copyOf(reached.values());
    }
}
