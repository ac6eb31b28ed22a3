package bench.explain.why;

import bench.explain.graph.EventGraph;
import bench.slice.Recording;
import bench.slice.Step;
import bench.slice.Step.Kind;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A dynamic forward slice: the steps whose values are a client's value, or were computed from it. */
public final class Taint {
    static final int ABSENT = 6;

    private final BitSet tainted = new BitSet();
    private final Map<Step, Integer> depths = new HashMap<>();
    private final Recording recording;

    /**
     * @param request the body in which the client sent {@code number}
     * @param isOnlyCopies whether to leave out what operators compute from it, such as a checksum
     */
    public Taint(Recording recording, Step request, long number, boolean isOnlyCopies) {
        this.recording = recording;
        ReplyValues.leaves(request)
                .filter(leaf -> leaf.scalar().equals(Optional.of(Long.toString(number))))
                .forEach(leaf -> tainted.set(leaf.id()));
        for (Step step :
                recording.steps().subList(request.id(), recording.steps().size())) {
            boolean isComputed = step.is(Kind.OPERATOR) && step.source().isEmpty();
            if (step.object().isEmpty() && !(isOnlyCopies && isComputed) && isDerived(step)) {
                tainted.set(step.id());
            }
        }
    }

    /** Whether the value went into the message that an event sends, or into the change that it makes to a field. */
    public boolean reaches(int event, EventGraph graph) {
        if (graph.messageOf(event).isPresent()) {
            return graph.stepAt(event).filter(this::isIn).isPresent();
        }
        return graph.taskOf(event).stream()
                .flatMap(task -> recording.stepsOf(task.number()).stream())
                .filter(step -> step.isChange() && step.place().equals(graph.placeOf(event)))
                .anyMatch(change ->
                        isIn(change) || change.key().filter(this::isIn).isPresent());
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
