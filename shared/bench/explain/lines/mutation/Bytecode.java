package bench.explain.lines.mutation;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;

/** Instruction sequences that several mutation operators emit. */
final class Bytecode {
    static final ClassDesc MATH = ClassDesc.of("java.lang.Math");

    private static final Map<ClassDesc, ClassDesc> COPY_CLASSES = Map.of(
            ConstantDescs.CD_Collection, ClassDesc.of("java.util.ArrayList"),
            ConstantDescs.CD_List, ClassDesc.of("java.util.ArrayList"),
            ConstantDescs.CD_Set, ClassDesc.of("java.util.LinkedHashSet"),
            ConstantDescs.CD_Map, ClassDesc.of("java.util.LinkedHashMap"));

    private Bytecode() {}

    static boolean isInteger(ClassDesc type) {
        return type.equals(ConstantDescs.CD_int) || type.equals(ConstantDescs.CD_long);
    }

    static boolean isCollection(ClassDesc type) {
        return COPY_CLASSES.containsKey(type);
    }

    /** Pops a value of this type, or nothing for {@code void}. */
    static void pop(CodeBuilder code, ClassDesc type) {
        int slots = TypeKind.from(type).slotSize();
        if (slots == 2) {
            code.pop2();
        } else if (slots == 1) {
            code.pop();
        }
    }

    /** Adds the two {@code int} or {@code long} values on top of the stack. */
    static void add(CodeBuilder code, ClassDesc type) {
        if (type.equals(ConstantDescs.CD_long)) {
            code.ladd();
        } else {
            code.iadd();
        }
    }

    /** Pushes {@code value} as an {@code int} or a {@code long}. */
    static void push(CodeBuilder code, ClassDesc type, long value) {
        if (type.equals(ConstantDescs.CD_long)) {
            code.loadConstant(value);
        } else {
            code.loadConstant((int) value);
        }
    }

    /** Replaces the collection on top of the stack with a mutable copy. */
    static void copy(CodeBuilder code, ClassDesc type) {
        ClassDesc copy = COPY_CLASSES.get(type);
        ClassDesc parameter = type.equals(ConstantDescs.CD_Map) ? type : ConstantDescs.CD_Collection;
        code.new_(copy).dup_x1().swap();
        code.invokespecial(copy, ConstantDescs.INIT_NAME, MethodTypeDesc.of(ConstantDescs.CD_void, parameter));
    }

    /** Moves values of these types from the stack into new variables, and returns their slots. */
    static int[] spill(CodeBuilder code, List<ClassDesc> types) {
        int[] slots = new int[types.size()];
        for (int i = types.size() - 1; i >= 0; i--) {
            TypeKind kind = TypeKind.from(types.get(i));
            slots[i] = code.allocateLocal(kind);
            code.storeLocal(kind, slots[i]);
        }
        return slots;
    }
}
