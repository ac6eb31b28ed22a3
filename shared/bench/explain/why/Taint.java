package bench.explain.why;

import bench.slice.Recording;
import bench.slice.Step;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A dynamic forward slice: the steps whose values are a client's value, or were computed from it. */
final class Taint {
    static final int ABSENT = 6;

    private final BitSet tainted = new BitSet();
    private final Map<Step, Integer> depths = new HashMap<>();

    /** @param request the body in which the client sent {@code number} */
    Taint(Recording recording, Step request, long number) {
        ReplyValues.leaves(request)
                .filter(leaf -> leaf.scalar().equals(Optional.of(Long.toString(number))))
                .forEach(leaf -> tainted.set(leaf.id()));
        for (Step step :
                recording.steps().subList(request.id(), recording.steps().size())) {
            if (step.object().isEmpty() && isDerived(step)) {
                tainted.set(step.id());
            }
        }
    }

    private boolean isDerived(Step step) {
        if (step.source().isPresent()) {
            return tainted.get(step.origin().id());
        }
        Stream<Step> operands = switch (step.kind()) {
            case OPERATOR -> step.operands().stream();
            case WRITE -> Stream.concat(step.operands().getFirst().operands().stream(), step.inputs().stream());
            default -> Stream.empty();
        };
        return operands.anyMatch(operand -> tainted.get(operand.id()));
    }

    boolean isIn(Step step) {
        return depthIn(step) < ABSENT;
    }

    /** Returns 0 for the value itself, 1 for a collection or a record with the value in it, and so on. */
    int depthIn(Step step) {
        return depths.computeIfAbsent(step, _ -> depthIn(step, step.id(), 0));
    }

    /** Whether the step's object had the value in it at another step. */
    boolean isIn(Step step, Step moment) {
        return depthIn(step, moment.id(), 0) < ABSENT;
    }

    private int depthIn(Step step, int time, int depth) {
        if (tainted.get(step.id()) || depth == ABSENT) {
            return depth;
        }
        int least = ABSENT;
        if (step.object().isPresent() && step.hasData()) {
            for (Step part : step.object().get().partsAt(time)) {
                boolean isKey = part.key().filter(key -> tainted.get(key.id())).isPresent();
                least = Math.min(least, isKey ? depth + 1 : depthIn(part, time, depth + 1));
            }
        }
        return least;
    }
}
