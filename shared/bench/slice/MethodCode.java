package bench.slice;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Place;

/** A method's instructions and its control-flow graph. An instruction is named by its index. */
final class MethodCode {
    private final RecordedProgram program;
    private final MethodModel method;
    private final String signature;
    private final List<Instruction> instructions = new ArrayList<>();
    private final List<Place> places = new ArrayList<>();
    private final List<LocalVariable> variables = new ArrayList<>();
    private final Map<Label, Integer> labels = new HashMap<>();
    private final Map<Integer, String> callTemplates = new HashMap<>();
    private final List<List<Integer>> successors;
    private final List<TypeKind> parameters = new ArrayList<>();
    private final Map<List<Integer>, Integer> joins = new HashMap<>();
    private BitSet[] postDominators;

    MethodCode(RecordedProgram program, String file, CodeModel code) {
        this.program = program;
        this.method = code.parent().orElseThrow();
        this.signature = method.methodName().stringValue() + method.methodType();
        Place place = null;
        for (CodeElement element : code) {
            switch (element) {
                case LineNumber number -> place = new Place(file, number.line());
                case LabelTarget target -> labels.put(target.label(), instructions.size());
                case LocalVariable variable -> variables.add(variable);
                case Instruction instruction -> {
                    instructions.add(instruction);
                    places.add(place);
                }
                default -> {}
            }
        }
        successors = IntStream.range(0, size()).mapToObj(this::findSuccessors).toList();
        if (!method.flags().has(AccessFlag.STATIC)) {
            parameters.add(TypeKind.REFERENCE);
        }
        method.methodTypeSymbol().parameterList().forEach(type -> parameters.add(TypeKind.from(type)));
    }

    RecordedProgram program() {
        return program;
    }

    /** Returns the number of instructions, which also stands for the method's exit. */
    int size() {
        return instructions.size();
    }

    Instruction at(int index) {
        return instructions.get(index);
    }

    Place place(int index) {
        return places.get(index);
    }

    String signature() {
        return signature;
    }

    boolean isConstructor() {
        return method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    boolean isCalledBy(InvokeInstruction call) {
        return call.name().equals(method.methodName()) && call.type().equals(method.methodType());
    }

    /** Returns the types of the receiver, if there is one, and of the parameters. */
    List<TypeKind> parameters() {
        return parameters;
    }

    int parameterSlot(int parameter) {
        int slot = 0;
        for (TypeKind earlier : parameters.subList(0, parameter)) {
            slot += earlier.slotSize();
        }
        return slot;
    }

    /** Returns an empty name for a variable that the compiler has made up. */
    String variableName(int slot, int index) {
        return variable(slot, index)
                .map(variable -> variable.name().stringValue())
                .orElse("");
    }

    boolean isBoolean(int slot, int index) {
        return variable(slot, index)
                .filter(variable -> variable.type().equalsString("Z"))
                .isPresent();
    }

    /** A variable's scope begins after its first assignment. */
    private Optional<LocalVariable> variable(int slot, int index) {
        for (LocalVariable variable : variables) {
            if (variable.slot() == slot
                    && labels.get(variable.startScope()) <= index + 1
                    && index < labels.get(variable.endScope())) {
                return Optional.of(variable);
            }
        }
        return Optional.empty();
    }

    String callTemplate(int index) {
        return callTemplates.computeIfAbsent(
                index,
                _ -> at(index) instanceof InvokeInstruction call
                        ? Templates.call(call)
                        : Templates.call((InvokeDynamicInstruction) at(index)));
    }

    static Optional<DirectMethodHandleDesc> lambdaBody(InvokeDynamicInstruction call) {
        boolean isLambda = call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory");
        return isLambda
                ? Optional.of((DirectMethodHandleDesc) call.bootstrapArgs().get(1))
                : Optional.empty();
    }

    List<Integer> successors(int index) {
        return successors.get(index);
    }

    private List<Integer> findSuccessors(int index) {
        return switch (at(index)) {
            // Otherwise all code after an assertion would depend on it.
            case ThrowInstruction _
            when at(index - 1) instanceof InvokeInstruction call
                    && call.owner().name().equalsString("java/lang/AssertionError") -> List.of(index + 1);
            case ReturnInstruction _, ThrowInstruction _ -> List.of(size());
            case BranchInstruction jump
            when jump.opcode().name().startsWith("GOTO") -> List.of(labels.get(jump.target()));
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

    /** Returns the first instruction that all ways from a branch, and from its target, lead to. */
    int join(int branch, int target) {
        return joins.computeIfAbsent(List.of(branch, target), _ -> {
            if (postDominators == null) {
                findPostDominators();
            }
            var common = (BitSet) postDominators[branch].clone();
            common.and(postDominators[target]);
            common.clear(branch);
            return common.stream()
                    .boxed()
                    .max(Comparator.comparing(each -> postDominators[each].cardinality()))
                    .orElse(size());
        });
    }

    private void findPostDominators() {
        postDominators = new BitSet[size() + 1];
        for (int index = 0; index <= size(); index++) {
            postDominators[index] = new BitSet();
            postDominators[index].set(index == size() ? index : 0, size() + 1);
        }
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = false;
            for (int index = size() - 1; index >= 0; index--) {
                BitSet set = postDominators[index];
                int before = set.cardinality();
                successors(index).forEach(next -> set.and(postDominators[next]));
                set.set(index);
                hasChanged |= set.cardinality() != before;
            }
        }
    }
}
