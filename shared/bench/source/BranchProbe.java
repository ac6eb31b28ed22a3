package bench.source;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_double;
import static java.lang.constant.ConstantDescs.CD_float;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.LocalVariableInfo;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sim.runtime.Probes;
import sim.runtime.Probes.Action;

/**
 * Rewrites a method so that a branch reports what it tested whenever it {@linkplain Branches skips} a store or a send.
 * The operands of the test are saved in new local variables until the branch has been taken.
 */
final class BranchProbe implements CodeTransform {
    /**
     * The test that a branch makes.
     *
     * @param text Java source with {@code %s} for each operand
     * @param holdsOnJump its value if the branch jumps
     * @param at the instruction that takes the operands off the stack
     * @param stack the types of the operands
     */
    private record Condition(String text, boolean holdsOnJump, int at, List<ClassDesc> stack) {}

    private static final ClassDesc PROBES = ClassDesc.of(Probes.class.getName());
    private static final ClassDesc ACTION = ClassDesc.of(Action.class.getName());
    private static final MethodTypeDesc COMPARED = MethodTypeDesc.of(CD_void, CD_Object, CD_Object, CD_String, CD_int);
    private static final MethodTypeDesc SKIPPED = MethodTypeDesc.of(
            CD_void, CD_Object.arrayType(), CD_String, CD_boolean, CD_String, CD_int, ACTION, CD_String, CD_int);

    /** The compiler jumps if the source's condition is false, so each opcode stands for the opposite operator. */
    private static final Map<String, String> OPERATORS =
            Map.of("EQ", "!=", "NE", "==", "LT", ">=", "GE", "<", "GT", "<=", "LE", ">");

    private static final Map<Opcode, ClassDesc> WIDE_COMPARISONS = Map.of(
            Opcode.LCMP, CD_long,
            Opcode.DCMPL, CD_double,
            Opcode.DCMPG, CD_double,
            Opcode.FCMPL, CD_float,
            Opcode.FCMPG, CD_float);

    /** Methods whose receiver is an operand like their argument. */
    private static final Set<String> COMPARISONS = Set.of("equals", "compareTo", "isAfter", "isBefore");

    private final String file;
    private final CodeModel method;
    private final Branches branches;
    private final List<Integer> slots = new ArrayList<>();
    private int index;
    private int offset;
    private int line;
    private Optional<Condition> condition = Optional.empty();

    BranchProbe(String file, CodeModel method, Branches branches) {
        this.file = file;
        this.method = method;
        this.branches = branches;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof LineNumber number) {
            line = number.line();
        }
        if (!(element instanceof Instruction instruction)) {
            code.with(element);
            return;
        }
        if (instruction.opcode() == Opcode.IF_ACMPEQ || instruction.opcode() == Opcode.IF_ACMPNE) {
            code.dup2().loadConstant(file).loadConstant(line).invokestatic(PROBES, "comparedReferences", COMPARED);
        }
        if (!(instruction instanceof BranchInstruction) && branches.maySkip(index + 1)) {
            condition = conditionOf(index + 1);
        }
        condition.filter(next -> next.at() == index).ifPresent(next -> save(code, next.stack()));
        if (instruction instanceof BranchInstruction branch && condition.isPresent()) {
            branch(code, branch, condition.get());
            condition = Optional.empty();
        } else {
            code.with(instruction);
        }
        index++;
        offset += instruction.sizeInBytes();
    }

    private Optional<Condition> conditionOf(int branch) {
        String opcode = branches.at(branch).opcode().name();
        Instruction last = branches.at(branch - 1);
        if (opcode.endsWith("NULL")) {
            String test = opcode.equals("IFNULL") ? " != null" : " == null";
            return nameOf(last).map(name -> new Condition(name + test, false, branch, List.of()));
        }
        String operator = " " + OPERATORS.get(opcode.substring(opcode.length() - 2)) + " ";
        if (opcode.startsWith("IF_")) {
            ClassDesc type = opcode.startsWith("IF_A") ? CD_Object : CD_int;
            return Optional.of(new Condition("%s" + operator + "%s", false, branch, List.of(type, type)));
        }
        if (branches.isJoin(branch)) {
            return Optional.empty(); // The value may come from another instruction than the last.
        }
        if (WIDE_COMPARISONS.containsKey(last.opcode())) {
            ClassDesc type = WIDE_COMPARISONS.get(last.opcode());
            return Optional.of(new Condition("%s" + operator + "%s", false, branch - 1, List.of(type, type)));
        }
        boolean jumpsIfTrue = opcode.equals("IFNE");
        if (last instanceof InvokeInstruction call
                && call.typeSymbol().returnType().equals(CD_boolean)) {
            return Optional.of(ofCall(call, "", jumpsIfTrue, branch - 1));
        }
        if (last instanceof InvokeInstruction call && call.name().equalsString("compareTo")) {
            return Optional.of(ofCall(call, operator + "0", false, branch - 1));
        }
        if (isBoolean(last)) {
            return nameOf(last).map(name -> new Condition(name, jumpsIfTrue, branch, List.of()));
        }
        return Optional.of(new Condition("%s" + operator + "0", false, branch, List.of(CD_int)))
                .filter(_ -> last.opcode() != Opcode.INSTANCEOF);
    }

    private Condition ofCall(InvokeInstruction call, String suffix, boolean holdsOnJump, int at) {
        List<ClassDesc> stack = new ArrayList<>(call.typeSymbol().parameterList());
        String name = call.name().stringValue();
        String text = name + "(" + String.join(", ", Collections.nCopies(stack.size(), "%s")) + ")" + suffix;
        boolean isOnValue =
                COMPARISONS.contains(name) || branches.isOwnRecord(call.owner().asSymbol());
        if (call.opcode() != Opcode.INVOKESTATIC && isOnValue) {
            stack.addFirst(CD_Object);
            text = "%s." + text;
        }
        return new Condition(text, holdsOnJump, at, stack);
    }

    private boolean isBoolean(Instruction source) {
        return switch (source) {
            case FieldInstruction field -> field.typeSymbol().equals(CD_boolean);
            case LoadInstruction load ->
                variable(load)
                        .filter(local -> local.typeSymbol().equals(CD_boolean))
                        .isPresent();
            default -> false;
        };
    }

    private Optional<String> nameOf(Instruction source) {
        return switch (source) {
            case FieldInstruction field -> Optional.of(field.name().stringValue());
            case InvokeInstruction call -> Optional.of(call.name() + "(…)");
            case LoadInstruction load ->
                variable(load).map(local -> local.name().stringValue());
            default -> Optional.empty();
        };
    }

    private Optional<LocalVariableInfo> variable(LoadInstruction load) {
        return method.findAttributes(Attributes.localVariableTable()).stream()
                .flatMap(table -> table.localVariables().stream())
                .filter(local -> local.slot() == load.slot())
                .filter(local -> local.startPc() <= offset && offset < local.startPc() + local.length())
                .findFirst();
    }

    /** Copies the top of the stack into new variables. */
    private void save(CodeBuilder code, List<ClassDesc> types) {
        slots.clear();
        for (ClassDesc type : types.reversed()) {
            slots.addFirst(code.allocateLocal(TypeKind.from(type)));
            code.storeLocal(TypeKind.from(type), slots.getFirst());
        }
        for (int i = 0; i < types.size(); i++) {
            code.loadLocal(TypeKind.from(types.get(i)), slots.get(i));
        }
    }

    private void branch(CodeBuilder code, BranchInstruction branch, Condition tested) {
        Label jumped = code.newLabel();
        Label next = code.newLabel();
        code.branch(branch.opcode(), jumped);
        report(code, tested, false);
        code.goto_(next).labelBinding(jumped);
        report(code, tested, true);
        code.goto_(branch.target()).labelBinding(next);
    }

    private void report(CodeBuilder code, Condition tested, boolean jumps) {
        for (Branches.Skip skip : branches.skips(index, jumps)) {
            code.loadConstant(tested.stack().size()).anewarray(CD_Object);
            for (int i = 0; i < tested.stack().size(); i++) {
                ClassDesc type = tested.stack().get(i);
                code.dup().loadConstant(i).loadLocal(TypeKind.from(type), slots.get(i));
                box(code, type);
                code.aastore();
            }
            code.loadConstant(tested.text()).loadConstant(jumps == tested.holdsOnJump() ? 1 : 0);
            code.loadConstant(file).loadConstant(line);
            code.getstatic(ACTION, skip.action().name(), ACTION);
            code.loadConstant(skip.what()).loadConstant(skip.line()).invokestatic(PROBES, "skipped", SKIPPED);
        }
    }

    private static void box(CodeBuilder code, ClassDesc type) {
        if (type.isPrimitive()) {
            Class<?> primitive = Class.forPrimitiveName(type.displayName());
            ClassDesc wrapper = ClassDesc.of(
                    MethodType.methodType(primitive).wrap().returnType().getName());
            code.invokestatic(wrapper, "valueOf", MethodTypeDesc.of(wrapper, type));
        }
    }
}
