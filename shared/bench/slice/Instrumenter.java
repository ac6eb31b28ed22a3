package bench.slice;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Throwable;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rewrites a method so that it reports each instruction, and each value that one produces, to {@link Hooks}. */
final class Instrumenter implements CodeTransform {
    private static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());
    private static final MethodTypeDesc ENTER = MethodTypeDesc.of(CD_Object, CD_Object.arrayType(), CD_int, CD_int);
    private static final MethodTypeDesc BEFORE = MethodTypeDesc.of(CD_void, CD_Object, CD_int);
    private static final MethodTypeDesc AFTER = MethodTypeDesc.of(CD_void, CD_Object, CD_Object);
    private static final MethodTypeDesc THREW = MethodTypeDesc.of(CD_void, CD_Throwable, CD_Object, CD_int);

    private final MethodCode method;
    private final int programNumber;
    private final int methodNumber;
    private final Set<Label> handlers = new HashSet<>();
    private boolean isAtHandler;
    private int unconstructed;
    private int frame;
    private int index;
    private Label start;

    Instrumenter(MethodCode method, int programNumber, int methodNumber) {
        this.method = method;
        this.programNumber = programNumber;
        this.methodNumber = methodNumber;
    }

    /** Returns the type of what an instruction pushes, or nothing if the recorder need not hear of its end. */
    static Optional<TypeKind> resultOf(Instruction instruction) {
        return Optional.ofNullable(
                switch (instruction) {
                    case InvokeInstruction call ->
                        TypeKind.from(call.typeSymbol().returnType());
                    case FieldInstruction field ->
                        field.opcode().name().startsWith("GET") ? TypeKind.from(field.typeSymbol()) : TypeKind.VOID;
                    case ConstantInstruction constant -> constant.typeKind();
                    case InvokeDynamicInstruction call ->
                        TypeKind.from(call.typeSymbol().returnType());
                    case ArrayLoadInstruction load -> load.typeKind().asLoadable();
                    case ConvertInstruction convert -> convert.toType();
                    case OperatorInstruction operator ->
                        operator.opcode().name().contains("CMP") ? TypeKind.INT : operator.typeKind();
                    case ArrayStoreInstruction _, IncrementInstruction _ -> TypeKind.VOID;
                    default ->
                        switch (instruction.opcode()) {
                            case INSTANCEOF -> TypeKind.BOOLEAN;
                            case NEWARRAY, ANEWARRAY, MULTIANEWARRAY -> TypeKind.REFERENCE;
                            default -> null;
                        };
                });
    }

    @Override
    public void atStart(CodeBuilder code) {
        List<TypeKind> parameters = method.parameters();
        code.loadConstant(parameters.size()).anewarray(CD_Object);
        for (int i = method.isConstructor() ? 1 : 0; i < parameters.size(); i++) {
            code.dup().loadConstant(i).loadLocal(parameters.get(i), method.parameterSlot(i));
            box(code, parameters.get(i));
            code.aastore();
        }
        frame = code.allocateLocal(TypeKind.REFERENCE);
        code.loadConstant(programNumber)
                .loadConstant(methodNumber)
                .invokestatic(HOOKS, "enter", ENTER)
                .astore(frame);
        start = code.newBoundLabel();
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof ExceptionCatch block) {
            handlers.add(block.handler());
        } else if (element instanceof LabelTarget target) {
            isAtHandler |= handlers.contains(target.label());
        }
        if (!(element instanceof Instruction instruction)) {
            code.with(element);
            return;
        }
        if (isAtHandler) {
            code.dup().aload(frame).loadConstant(index).invokestatic(HOOKS, "threw", THREW);
            isAtHandler = false;
        }
        code.aload(frame)
                .loadConstant(index)
                .invokestatic(HOOKS, "before", BEFORE)
                .with(instruction);
        index++;
        if (instruction instanceof NewObjectInstruction) {
            unconstructed++;
        }
        resultOf(instruction).ifPresent(type -> {
            pushResult(code, instruction, type);
            code.aload(frame).invokestatic(HOOKS, "after", AFTER);
        });
    }

    private void pushResult(CodeBuilder code, Instruction instruction, TypeKind type) {
        boolean constructs =
                instruction instanceof InvokeInstruction call && call.name().equalsString(ConstantDescs.INIT_NAME);
        if (constructs && unconstructed == 0) {
            code.aload(0);
        } else if (constructs) {
            unconstructed--;
            code.dup();
        } else if (type == TypeKind.VOID) {
            code.aconst_null();
        } else {
            code.with(StackInstruction.of(type.slotSize() == 2 ? Opcode.DUP2 : Opcode.DUP));
            box(code, type);
        }
    }

    /** The verifier allows no handler around {@code super(...)}. The caller of a constructor notices the exception. */
    @Override
    public void atEnd(CodeBuilder code) {
        if (!method.isConstructor()) {
            Label handler = code.newBoundLabel();
            code.dup()
                    .aload(frame)
                    .loadConstant(Hooks.UNCAUGHT)
                    .invokestatic(HOOKS, "threw", THREW)
                    .athrow();
            code.exceptionCatchAll(start, handler, handler);
        }
    }

    private static void box(CodeBuilder code, TypeKind type) {
        if (type != TypeKind.REFERENCE) {
            TypeKind widened = type == TypeKind.BOOLEAN || type == TypeKind.CHAR ? type : type.asLoadable();
            code.invokestatic(HOOKS, "box", MethodTypeDesc.of(CD_Object, widened.upperBound()));
        }
    }
}
