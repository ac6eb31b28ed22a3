package bench.source;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.runtime.Probes.Action;

/**
 * Finds what each side of a conditional branch in a method skips: a store or a send that only the other side leads to.
 * An instruction is named by its index in the method.
 */
final class Branches {
    /** @param what the skipped instruction in words, such as {@code `put`} */
    record Skip(Action action, String what, int line) {}

    private static final Pattern JDK_STORES = Pattern.compile("(add|put|offer|compute).*|merge|push|set|replace");
    private static final Pattern LIBRARY_SENDS = Pattern.compile("(send|rpc|cas).*|reply|write");

    private final Map<ClassDesc, ClassModel> classes;
    private final List<Instruction> code = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private final Map<Label, Integer> labels = new HashMap<>();

    /** @param classes the node's own classes */
    Branches(CodeModel method, Map<ClassDesc, ClassModel> classes) {
        this.classes = classes;
        int line = 0;
        for (CodeElement element : method) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof LabelTarget target) {
                labels.put(target.label(), code.size());
            } else if (element instanceof Instruction instruction) {
                code.add(instruction);
                lines.add(line);
            }
        }
    }

    /** Returns an instruction, or the nearest one if the index is outside the method. */
    Instruction at(int index) {
        return code.get(Math.clamp(index, 0, code.size() - 1));
    }

    /** Returns whether a class is one of the node's own records. */
    boolean isOwnRecord(ClassDesc type) {
        return classes.containsKey(type)
                && classes.get(type).findAttribute(Attributes.record()).isPresent();
    }

    /** Returns whether another instruction jumps to this one. */
    boolean isJoin(int index) {
        return code.stream()
                .anyMatch(other -> other instanceof BranchInstruction jump && labels.get(jump.target()) == index);
    }

    /** Returns whether an instruction is a branch of which either side skips something. */
    boolean maySkip(int index) {
        return !skips(index, true).isEmpty() || !skips(index, false).isEmpty();
    }

    /**
     * Returns the first store and the first send that a branch skips when it jumps, or when it does not. The end of a
     * loop skips nothing, and neither does a choice between two stores or between two sends.
     */
    List<Skip> skips(int branch, boolean jumps) {
        List<Integer> sides = successors(branch);
        if (!(at(branch) instanceof BranchInstruction) || sides.size() < 2 || leavesLoop(branch, sides.getLast())) {
            return List.of();
        }
        BitSet taken = reachable(jumps ? sides.getLast() : sides.getFirst(), branch);
        BitSet other = reachable(jumps ? sides.getFirst() : sides.getLast(), branch);
        List<Skip> skips = new ArrayList<>();
        for (Action action : Action.values()) {
            if (firstExclusive(action, taken, other).isEmpty()) {
                firstExclusive(action, other, taken)
                        .ifPresent(index -> skips.add(new Skip(action, describe(index), lines.get(index))));
            }
        }
        return skips;
    }

    private Optional<Integer> firstExclusive(Action action, BitSet side, BitSet other) {
        return side.stream()
                .filter(index -> !other.get(index) && does(action, at(index), new HashSet<>()))
                .boxed()
                .findFirst();
    }

    /** The condition of a loop is on the line that the loop jumps back to. A {@code continue} jumps there too. */
    private boolean leavesLoop(int branch, int target) {
        return target > branch
                && at(target - 1) instanceof BranchInstruction back
                && labels.get(back.target()) <= branch
                && lines.get(labels.get(back.target())).equals(lines.get(branch));
    }

    /** Returns the instructions that can run from {@code start} on, without another round of a loop around the branch. */
    private BitSet reachable(int start, int branch) {
        BitSet reached = new BitSet();
        var pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            int next = pending.pop();
            int index = next <= branch ? afterLoop(next) : next;
            if (index < code.size() && !reached.get(index)) {
                reached.set(index);
                pending.addAll(successors(index));
            }
        }
        return reached;
    }

    private int afterLoop(int head) {
        return 1
                + IntStream.range(head, code.size())
                        .filter(index -> successors(index).contains(head))
                        .max()
                        .orElseThrow();
    }

    private List<Integer> successors(int index) {
        return switch (at(index)) {
            case ReturnInstruction _, ThrowInstruction _ -> List.of();
            case BranchInstruction jump
            when jump.opcode() == Opcode.GOTO || jump.opcode() == Opcode.GOTO_W -> List.of(labels.get(jump.target()));
            case BranchInstruction branch -> List.of(index + 1, labels.get(branch.target()));
            case TableSwitchInstruction table -> targets(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> targets(lookup.cases(), lookup.defaultTarget());
            default -> List.of(index + 1);
        };
    }

    private List<Integer> targets(List<SwitchCase> cases, Label otherwise) {
        return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(otherwise))
                .map(labels::get)
                .toList();
    }

    /** @param visited the node's own methods that have been searched */
    private boolean does(Action action, CodeElement element, Set<MethodModel> visited) {
        return switch (element) {
            case FieldInstruction field -> action == Action.STORE && field.opcode() == Opcode.PUTFIELD;
            case ArrayStoreInstruction _ -> action == Action.STORE;
            case InvokeInstruction call ->
                calls(action, call.owner().asSymbol(), call.name().stringValue(), visited);
            case InvokeDynamicInstruction lambda ->
                lambda.bootstrapArgs().stream()
                        .anyMatch(argument -> argument instanceof DirectMethodHandleDesc method
                                && calls(action, method.owner(), method.methodName(), visited));
            default -> false;
        };
    }

    private boolean calls(Action action, ClassDesc owner, String name, Set<MethodModel> visited) {
        ClassModel type = classes.get(owner);
        if (type == null) {
            boolean isJdk = owner.packageName().startsWith("java.");
            return action == Action.STORE
                    ? isJdk && JDK_STORES.matcher(name).matches()
                    : !isJdk && LIBRARY_SENDS.matcher(name).matches();
        }
        List<MethodModel> methods = type.methods().stream()
                .filter(method -> method.methodName().equalsString(name))
                .toList();
        if (methods.isEmpty()) {
            return calls(action, type.superclass().orElseThrow().asSymbol(), name, visited);
        }
        return !name.equals("<init>")
                && methods.stream()
                        .filter(visited::add)
                        .flatMap(method -> method.code().stream().flatMap(CodeModel::elementStream))
                        .anyMatch(element -> does(action, element, visited));
    }

    /** A lambda is named after the call that takes it. */
    private String describe(int index) {
        return switch (at(index)) {
            case FieldInstruction field -> "the assignment to `" + field.name() + "`";
            case InvokeInstruction call -> "the call of `" + call.name() + "`";
            case InvokeDynamicInstruction _ when at(index + 1) instanceof InvokeInstruction -> describe(index + 1);
            default -> "the code";
        };
    }
}
