package bench.slice;

import static bench.slice.Step.HOLE;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns instructions back into Java expressions, with a hole for each operand. */
final class Templates {
    static final String ELEMENT = HOLE + "[" + HOLE + "]";
    private static final String COMPARE = "compare(" + HOLE + ", " + HOLE + ")";
    private static final Map<String, String> IF_JUMPED =
            Map.of("EQ", "==", "NE", "!=", "LT", "<", "GE", ">=", "GT", ">", "LE", "<=");
    private static final Map<String, String> OTHERWISE =
            Map.of("EQ", "!=", "NE", "==", "LT", ">=", "GE", "<", "GT", "<=", "LE", ">");

    private Templates() {}

    static int holes(String template) {
        return template.length() - template.replace(HOLE, "").length();
    }

    static String operator(Instruction instruction) {
        return switch (instruction) {
            case ConvertInstruction convert ->
                "(" + convert.toType().upperBound().displayName() + ") " + HOLE;
            case TypeCheckInstruction check ->
                HOLE + " instanceof " + simpleName(check.type().asSymbol());
            case NewMultiArrayInstruction array -> "new array" + ("[" + HOLE + "]").repeat(array.dimensions());
            case OperatorInstruction operator ->
                operator.opcode() == Opcode.ARRAYLENGTH ? HOLE + ".length" : arithmetic(operator.opcode());
            default -> "new array[" + HOLE + "]";
        };
    }

    private static String arithmetic(Opcode opcode) {
        return switch (opcode.name().substring(1)) {
            case "ADD" -> infix("+");
            case "SUB" -> infix("-");
            case "MUL" -> infix("*");
            case "DIV" -> infix("/");
            case "REM" -> infix("%");
            case "SHL" -> infix("<<");
            case "SHR" -> infix(">>");
            case "USHR" -> infix(">>>");
            case "AND" -> infix("&");
            case "OR" -> infix("|");
            case "XOR" -> infix("^");
            case "NEG" -> "-" + HOLE;
            default -> COMPARE;
        };
    }

    private static String infix(String operator) {
        return HOLE + " " + operator + " " + HOLE;
    }

    /** The JVM compares longs and doubles in one instruction, and branches in the next. */
    static List<Step> compared(List<Step> tested) {
        Step first = tested.getFirst();
        // A switch on an enum looks the ordinal up in a table.
        Step ordinal = first.template.equals(ELEMENT)
                        && first.operands.getFirst().template.startsWith("$SwitchMap")
                ? first.operands.getLast()
                : first;
        if (tested.size() == 1 && ordinal.method.equals("ordinal")) {
            return ordinal.operands();
        }
        return first.template.equals(COMPARE) ? first.operands : tested;
    }

    /** Returns the condition that held at a branch. */
    static String condition(Instruction branch, boolean jumped, List<Step> operands) {
        String opcode = branch.opcode().name();
        if (operands.size() == 1 && !opcode.endsWith("NULL") && operands.getFirst().value instanceof Enum<?> constant) {
            return HOLE + " == " + constant.name();
        }
        if (!(branch instanceof BranchInstruction)) {
            return "switch (" + HOLE + ")";
        }
        if (opcode.endsWith("NULL")) {
            return HOLE + (operands.getFirst().value == null ? " == null" : " != null");
        }
        if (operands.size() == 1 && operands.getFirst().value instanceof Boolean holds) {
            return holds ? HOLE : "!" + HOLE;
        }
        String operator = (jumped ? IF_JUMPED : OTHERWISE).get(opcode.substring(opcode.length() - 2));
        return operands.size() == 1 ? HOLE + " " + operator + " 0" : infix(operator);
    }

    static String call(InvokeInstruction call) {
        String arguments =
                "(" + String.join(", ", Collections.nCopies(call.typeSymbol().parameterCount(), HOLE)) + ")";
        String owner = simpleName(call.owner().asSymbol());
        if (call.name().equalsString(ConstantDescs.INIT_NAME)) {
            return "new " + owner + arguments;
        }
        return (call.opcode() == Opcode.INVOKESTATIC ? owner : HOLE) + "." + call.name() + arguments;
    }

    static String call(InvokeDynamicInstruction call) {
        if (!call.name().equalsString("makeConcatWithConstants")) {
            return "…";
        }
        return Stream.of(call.bootstrapArgs().getFirst().toString().splitWithDelimiters(HOLE, 0))
                .filter(piece -> !piece.isEmpty())
                .map(piece -> piece.equals(HOLE) ? piece : '"' + piece + '"')
                .collect(Collectors.joining(" + "));
    }

    private static String simpleName(ClassDesc type) {
        return type.displayName().substring(type.displayName().lastIndexOf('$') + 1);
    }
}
