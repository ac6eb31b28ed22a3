package bench.slice;

import bench.slice.Step.Context;
import bench.slice.Step.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds where a method's parameters come from: a call, the variables that a lambda captured, a library or a message. */
final class MethodEntry {
    private record Closure(String method, List<Contents.Identity> captured) {}

    private final Recording recording;
    private final Map<Closure, List<Step>> lambdas = new HashMap<>();

    MethodEntry(Recording recording) {
        this.recording = recording;
    }

    /** Notes a lambda or a method reference, whose operands are what it captured. */
    void created(Step lambda, String method) {
        lambdas.computeIfAbsent(
                        closure(method, lambda.operands.stream().map(step -> step.value)), _ -> new ArrayList<>())
                .add(lambda);
    }

    private static Closure closure(String method, Stream<Object> captured) {
        return new Closure(method, captured.map(Contents.Identity::new).toList());
    }

    /** @param values the receiver, if there is one, and the arguments */
    Frame enter(MethodCode code, Object[] values, TaskState task) {
        Invocation caller = task.invocation();
        boolean isDirect =
                caller != null && code.isCalledBy(caller.instruction) && caller.call.operands.size() == values.length;
        Optional<Step> from = isDirect ? Optional.of(caller.call) : lambda(code, values, task);
        List<Step> known = from.map(Step::operands).orElse(List.of());
        boolean isHandler = caller == null
                && task.message != null
                && !code.isConstructor()
                && Stream.of(values).anyMatch(value -> Messages.isOfType(value, task.message.template));
        Step control = caller != null ? caller.call : from.orElse(null);
        var context = new Context(task.number, task.node, null, isHandler ? task.message : control);
        var frame = new Frame(recording, code, task, context.control(), isHandler);
        for (int i = 0; i < values.length; i++) {
            Step source = i < known.size() ? known.get(i) : null;
            if (source == null && isHandler) {
                source = fromMessage(values[i], context);
            }
            Step parameter = frame.declare(code.parameterSlot(i), context);
            if (source == null && caller != null) {
                caller.pass(parameter, values[i]);
            } else {
                parameter.source = source;
                recording.heap.assign(parameter, values[i]);
            }
        }
        if (isDirect) {
            caller.isOwn = true;
        }
        if (isHandler) {
            task.message = null;
        }
        return frame;
    }

    private Step fromMessage(Object value, Context context) {
        if (value instanceof Record) {
            return recording.messages.decode(value, context.control(), context);
        }
        return recording.heap.assign(recording.add(Kind.RECEIVED, context, "the sender", List.of()), value);
    }

    /** Of the lambdas that captured these values, it prefers the latest that the task or its parent created. */
    private Optional<Step> lambda(MethodCode code, Object[] values, TaskState task) {
        for (int count = values.length; count >= 0; count--) {
            List<Step> equal =
                    lambdas.get(closure(code.signature(), Stream.of(values).limit(count)));
            if (equal != null) {
                return equal.reversed().stream()
                        .filter(lambda -> lambda.task() == task.number || lambda.task() == task.parent)
                        .findFirst()
                        .or(() -> Optional.of(equal.getLast()));
            }
        }
        return Optional.empty();
    }
}
