package bench.source;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Where the values on a method's stack and in its variables come from, as far as one pass through its code shows. A long or a
 * double takes two slots, as it does in the JVM. Where two ways meet, the one that stands last counts.
 */
final class Operands {
    enum Origin {
        /** A static field, or a part of what one holds. */
        STATIC,
        /** A call that makes something that can change. */
        MUTABLE,
        PARAMETER,
        OTHER
    }

    private final Map<Integer, Origin> variables = new HashMap<>();
    private final Map<Label, List<Origin>> atLabels = new HashMap<>();
    private List<Origin> stack = new ArrayList<>();

    /** Does to the stack what {@code element} does. Returns the slots that it takes, the lowest first. */
    List<Origin> follow(CodeElement element) {
        var taken = take(slotsTaken(element));
        switch (element) {
            case LoadInstruction load -> push(load.typeKind(), variables.getOrDefault(load.slot(), Origin.PARAMETER));
            case StoreInstruction store -> variables.put(store.slot(), taken.getFirst());
            case FieldInstruction field
            when field.opcode() == Opcode.GETSTATIC -> push(TypeKind.from(field.typeSymbol()), Origin.STATIC);
            case FieldInstruction field
            when field.opcode() == Opcode.GETFIELD -> push(TypeKind.from(field.typeSymbol()), partOf(taken.getFirst()));
            case ArrayLoadInstruction load -> push(load.typeKind(), partOf(taken.getFirst()));
            case StackInstruction shuffle -> shuffle(shuffle.opcode(), taken);
            case BranchInstruction branch -> atLabels.put(branch.target(), List.copyOf(stack));
            case LabelTarget target -> stack = new ArrayList<>(atLabels.getOrDefault(target.label(), stack));
            default -> push(result(element), Origin.OTHER);
        }
        return taken;
    }

    /** What the last call has made can change. */
    void markMutable() {
        take(1);
        stack.add(Origin.MUTABLE);
    }

    private static Origin partOf(Origin whole) {
        return whole == Origin.STATIC ? whole : Origin.OTHER;
    }

    private void push(TypeKind kind, Origin origin) {
        stack.addAll(Collections.nCopies(kind.slotSize(), kind == TypeKind.REFERENCE ? origin : Origin.OTHER));
    }

    /** There may be too few: no instruction pushes the exception that a handler begins with. */
    private List<Origin> take(int slots) {
        var taken = new ArrayList<Origin>();
        while (taken.size() < slots) taken.addFirst(stack.isEmpty() ? Origin.OTHER : stack.removeLast());
        return taken;
    }

    private void shuffle(Opcode opcode, List<Origin> taken) {
        if (opcode == Opcode.POP || opcode == Opcode.POP2) return;
        int copied = switch (opcode) {
            case DUP, DUP_X1, DUP_X2 -> 1;
            case DUP2, DUP2_X1, DUP2_X2 -> 2;
            default -> 0;
        };
        stack.addAll(taken.subList(taken.size() - copied, taken.size()));
        stack.addAll(opcode == Opcode.SWAP ? taken.reversed() : taken);
    }

    private static int slotsTaken(CodeElement element) {
        if (!(element instanceof Instruction instruction)) return 0;
        return switch (instruction.opcode()) {
            case GOTO, GOTO_W, GETSTATIC -> 0;
            case POP, DUP, GETFIELD, INSTANCEOF, ARRAYLENGTH, NEWARRAY, ANEWARRAY, INEG, FNEG -> 1;
            case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE, IFNULL, IFNONNULL, TABLESWITCH, LOOKUPSWITCH -> 1;
            case ATHROW, MONITORENTER, MONITOREXIT -> 1;
            case POP2, DUP2, DUP_X1, SWAP, LNEG, DNEG -> 2;
            case DUP_X2, DUP2_X1, LSHL, LSHR, LUSHR -> 3;
            case DUP2_X2 -> 4;
            default -> slotsTakenByKind(instruction);
        };
    }

    private static int slotsTakenByKind(Instruction instruction) {
        return switch (instruction) {
            case ArrayLoadInstruction _, BranchInstruction _ -> 2;
            case ArrayStoreInstruction store -> 2 + store.typeKind().slotSize();
            case StoreInstruction store -> store.typeKind().slotSize();
            case ReturnInstruction end -> end.typeKind().slotSize();
            case ConvertInstruction convert -> convert.fromType().slotSize();
            case OperatorInstruction operator -> 2 * operator.typeKind().slotSize();
            case FieldInstruction put -> slots(List.of(put.typeSymbol())) + (put.opcode() == Opcode.PUTFIELD ? 1 : 0);
            case InvokeInstruction call ->
                slots(call.typeSymbol().parameterList()) + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction call -> slots(call.typeSymbol().parameterList());
            case NewMultiArrayInstruction array -> array.dimensions();
            default -> 0;
        };
    }

    private static int slots(List<ClassDesc> types) {
        return types.stream().map(TypeKind::from).mapToInt(TypeKind::slotSize).sum();
    }

    private static TypeKind result(CodeElement element) {
        return switch (element) {
            case ConstantInstruction constant -> constant.typeKind();
            case ConvertInstruction convert -> convert.toType();
            case InvokeInstruction call -> TypeKind.from(call.typeSymbol().returnType());
            case InvokeDynamicInstruction call ->
                TypeKind.from(call.typeSymbol().returnType());
            case Instruction other ->
                switch (other.opcode()) {
                    case NEW, NEWARRAY, ANEWARRAY, MULTIANEWARRAY -> TypeKind.REFERENCE;
                    case INSTANCEOF, LCMP, DCMPL, DCMPG -> TypeKind.INT;
                    default -> other instanceof OperatorInstruction operator ? operator.typeKind() : TypeKind.VOID;
                };
            default -> TypeKind.VOID;
        };
    }
}
