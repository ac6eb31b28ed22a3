package bench.slice;

import bench.slice.Step.Context;
import bench.slice.Step.Kind;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows one call of a node's method, instruction by instruction, with a step for each value on the JVM's stack. */
final class Frame {
    private static final Set<String> BOXING =
            Set.of("valueOf", "intValue", "longValue", "doubleValue", "booleanValue", "asLong", "asInt", "toIntExact");

    final Recording recording;
    Invocation invocation;

    private final MethodCode code;
    private final TaskState task;
    private final Frame caller;
    private final Step entry;
    private final boolean isHandler;
    private final OperandStack stack = new OperandStack();
    private final Map<Integer, Step> variables = new HashMap<>();

    /** The branches whose ways have not joined yet. The current instruction is control dependent on the last. */
    private final List<Step> branches = new ArrayList<>();

    private List<Step> tested;
    private Context context;
    private int index = -1;

    Frame(Recording recording, MethodCode code, TaskState task, Step entry, boolean isHandler) {
        this.recording = recording;
        this.code = code;
        this.task = task;
        this.caller = task.frame;
        this.entry = entry;
        this.isHandler = isHandler;
        task.frame = this;
    }

    Step declare(int slot, Context where) {
        Step variable = recording.add(Kind.VARIABLE, where, code.variableName(slot, index), List.of());
        variables.put(slot, variable);
        return variable;
    }

    /** Handles an instruction that is about to run. */
    void before(int next) {
        moveTo(next);
        switch (code.at(index)) {
            case LoadInstruction load -> stack.push(variables.get(load.slot()), load.typeKind());
            case StoreInstruction store -> assign(store.slot(), stack.pop());
            case StackInstruction shuffle -> stack.shuffle(shuffle.opcode());
            case MonitorInstruction _ -> stack.pop();
            case NewObjectInstruction _ -> stack.push(add(Kind.CONSTANT, "", List.of()), TypeKind.REFERENCE);
            case InvokeInstruction call -> begin(call);
            case ReturnInstruction end -> leave(end.typeKind());
            case ThrowInstruction _ -> task.outcome = copy(Kind.EXCEPTION, stack.pop());
            case Instruction branch
            when code.successors(index).size() > 1 ->
                tested = stack.pop(branch.opcode().name().startsWith("IF_") ? 2 : 1);
            default -> {}
        }
    }

    private void moveTo(int next) {
        recording.spend(1);
        if (tested != null) {
            List<Step> operands = Templates.compared(tested);
            Step branch = add(Kind.BRANCH, Templates.condition(code.at(index), next != index + 1, operands), operands);
            branch.fork = new Fork(code, index, next);
            if (!branches.isEmpty() && branches.getLast().fork.join() == branch.fork.join()) {
                branches.removeLast();
            }
            branches.add(branch);
            tested = null;
        }
        index = next;
        while (!branches.isEmpty() && branches.getLast().fork.join() == index) {
            branches.removeLast();
        }
        Step control = branches.isEmpty() ? entry : branches.getLast();
        if (context == null || context.control() != control || context.place() != code.place(index)) {
            context = new Context(task.number, task.node, code.place(index), control);
        }
    }

    /** Handles the end of an instruction. {@code value} is null if it has no result. */
    void after(Object value) {
        task.frame = this;
        Instruction instruction = code.at(index);
        Step result = switch (instruction) {
            case InvokeInstruction call -> finish(call, value);
            case InvokeDynamicInstruction call -> dynamic(call, value);
            case FieldInstruction field -> field(field, value);
            case ArrayLoadInstruction _ -> readElement(stack.pop(2), value);
            case ArrayStoreInstruction _ -> writeElement(stack.pop(3));
            case IncrementInstruction increment -> increment(increment);
            case ConstantInstruction _ -> produce(Kind.CONSTANT, "", List.of(), value);
            case ConvertInstruction _ -> convert(stack.pop(), Templates.operator(instruction), value);
            default -> {
                String template = Templates.operator(instruction);
                yield produce(Kind.OPERATOR, template, stack.pop(Templates.holes(template)), value);
            }
        };
        stack.push(result, Instrumenter.resultOf(instruction).orElseThrow());
    }

    /** Handles an exception, which this method either catches or ends with. */
    void threw(Throwable exception, boolean isCaught) {
        if (task.outcome == null || task.outcome.value != exception) {
            List<Step> operands = invocation == null ? stack.all() : List.of(invocation.call);
            task.outcome = produce(Kind.EXCEPTION, exception.getClass().getSimpleName(), operands, exception);
            if (invocation != null && invocation.reply != null) {
                task.outcome.dependingOn(List.of(invocation.reply));
            }
        }
        invocation = null;
        tested = null;
        task.frame = isCaught ? this : caller;
        stack.clear();
        stack.push(task.outcome, TypeKind.REFERENCE);
    }

    /** Treats the jump to an exception handler as a branch, which skips the rest of the {@code try} block. */
    void caught(Throwable exception, int handler) {
        threw(exception, true);
        branches.removeIf(branch -> branch.fork.join() < handler && branch.fork.join() > index);
        Step branch = recording.add(
                Kind.BRANCH,
                new Context(task.number, task.node, code.place(handler), context.control()),
                "catch (" + exception.getClass().getSimpleName() + ")",
                List.of());
        branch.fork = new Fork(code, index, handler);
        branches.add(branch.dependingOn(List.of(task.outcome)));
    }

    private Step assign(int slot, Step value) {
        Step variable = declare(slot, context).copying(value);
        if (code.isBoolean(slot, index)) {
            makeBoolean(variable);
        }
        if (value.object != null && value.object.variable == null && !variable.template.isEmpty()) {
            value.object.variable = variable.template;
        }
        return variable;
    }

    /** The JVM computes with 0 and 1. */
    private static void makeBoolean(Step step) {
        for (Step copy = step; copy != null && copy.value instanceof Integer number; copy = copy.source) {
            copy.value = number != 0;
        }
    }

    private Step increment(IncrementInstruction increment) {
        Step old = variables.get(increment.slot());
        int amount = increment.constant();
        String template = Step.HOLE + (amount < 0 ? " - " : " + ") + Math.abs(amount);
        return assign(
                increment.slot(),
                produce(
                        Kind.OPERATOR,
                        template,
                        List.of(old),
                        (old.value instanceof Character letter ? letter : ((Number) old.value).intValue()) + amount));
    }

    /** A conversion that loses nothing is a copy. */
    private Step convert(Step operand, String template, Object value) {
        if (value instanceof Boolean) {
            makeBoolean(operand);
        }
        boolean isExact = Contents.flatten(operand.value).equals(Contents.flatten(value));
        Step converted = produce(Kind.OPERATOR, isExact ? Step.HOLE : template, List.of(operand), value);
        converted.source = isExact ? operand : null;
        return converted;
    }

    private void begin(InvokeInstruction call) {
        int count = call.typeSymbol().parameterCount();
        List<Step> operands = stack.pop(call.opcode() == Opcode.INVOKESTATIC ? count : count + 1);
        for (int i = 0; i < count; i++) {
            if (call.typeSymbol().parameterType(i).equals(ConstantDescs.CD_boolean)) {
                makeBoolean(operands.get(operands.size() - count + i));
            }
        }
        Step step = add(Kind.CALL, code.callTemplate(index), operands);
        step.method = call.name().stringValue();
        invocation = new Invocation(recording, step, call);
    }

    private Step finish(InvokeInstruction instruction, Object value) {
        Invocation ended = invocation;
        invocation = null;
        Step call = ended.call;
        if (!ended.isOwn
                && BOXING.contains(call.method)
                && call.operands.size() == 1
                && call.operands.getFirst().object == null
                && !(value instanceof String)) {
            return convert(call.operands.getFirst(), call.template, value);
        }
        if (!instruction.name().equalsString(ConstantDescs.INIT_NAME)) {
            return ended.finish(value);
        }
        Step blank = call.operands.getFirst();
        if (blank.is(Kind.VARIABLE)) {
            return recording.heap.assign(blank, value); // After super(...), this is an object at last.
        }
        Step created = ended.finish(value);
        stack.replace(blank, created);
        return created;
    }

    private Step dynamic(InvokeDynamicInstruction call, Object value) {
        Optional<DirectMethodHandleDesc> body = MethodCode.lambdaBody(call);
        List<Step> operands = stack.pop(call.typeSymbol().parameterCount());
        Step step = produce(body.isPresent() ? Kind.CALL : Kind.OPERATOR, code.callTemplate(index), operands, value);
        body.ifPresent(method -> {
            int creation = index;
            step.object.uses = names ->
                    Fork.nameUsed(code, creation, names, new HashSet<>()).isPresent();
            recording.entries.created(step, method.methodName() + method.lookupDescriptor());
            if (!method.methodName().startsWith("lambda$")) {
                step.object.feeds.addAll(operands);
                step.object.referencedMethod = method.methodName();
            }
        });
        return step;
    }

    private Step field(FieldInstruction field, Object value) {
        String name = field.name().stringValue();
        boolean isWrite = field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
        Step written = isWrite ? stack.pop() : null;
        boolean isStatic = field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC;
        List<Step> receiver = stack.pop(isStatic ? 0 : 1);
        TrackedObject owner = isStatic ? recording.staticsOf(field.owner().asSymbol()) : receiver.getFirst().object;
        String template = isStatic ? name : Step.HOLE + "." + name;
        if (!isWrite) {
            return value instanceof Enum<?> && isStatic
                    ? produce(Kind.CONSTANT, "", List.of(), value)
                    : recording.heap.read(produce(Kind.READ, template, receiver, value), owner, name);
        }
        Step write = add(Kind.WRITE, template, receiver).copying(written);
        if (field.typeSymbol().equals(ConstantDescs.CD_boolean)) {
            makeBoolean(write);
        }
        if (owner != null) { // An inner class stores what it captures before super(...).
            recording.heap.write(write, owner, name);
        }
        return write;
    }

    private Step readElement(List<Step> operands, Object value) {
        Object element = operands.getFirst().value instanceof boolean[] ? Boolean.valueOf(!value.equals(0)) : value;
        Step read = produce(Kind.READ, Templates.ELEMENT, operands, element);
        return recording.heap.read(read, operands.getFirst().object, Contents.flatten(operands.get(1).value));
    }

    private Step writeElement(List<Step> operands) {
        Step write = add(Kind.WRITE, Templates.ELEMENT, operands.subList(0, 2)).copying(operands.getLast());
        if (operands.getFirst().value instanceof boolean[]) {
            makeBoolean(write);
        }
        recording.heap.write(write, operands.getFirst().object, Contents.flatten(operands.get(1).value));
        return write;
    }

    private void leave(TypeKind type) {
        task.frame = caller;
        if (type != TypeKind.VOID) {
            Step result = copy(Kind.RETURN, stack.pop());
            if (code.signature().endsWith(")Z")) {
                makeBoolean(result);
            }
            if (task.invocation() != null) {
                task.invocation().returned.add(result);
            } else if (isHandler) {
                task.outcome = result;
            } else if (entry != null) {
                recording.returnedTo(entry, result);
            }
        }
    }

    private Step copy(Kind kind, Step original) {
        return add(kind, Step.HOLE, List.of(original)).copying(original);
    }

    private Step produce(Kind kind, String template, List<Step> operands, Object value) {
        return recording.heap.assign(add(kind, template, operands), value);
    }

    private Step add(Kind kind, String template, List<Step> operands) {
        return recording.add(kind, context, template, operands);
    }
}
