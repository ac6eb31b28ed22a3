package bench.source;

import static java.lang.constant.ConstantDescs.CD_Long;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Makes code that builds on the starters of stages 8 and 9 call {@link StepHooks}. It goes by the starters' names, so
 * a learner's files need no calls of their own.
 */
final class StepRewrite implements CodeTransform {
    private static final ClassDesc HOOKS = ClassDesc.of(StepHooks.class.getName());
    private static final Set<String> FIELDS = Set.of(
            "currentTerm",
            "votedFor",
            "role",
            "leader",
            "commitIndex",
            "matchIndex",
            "lastIncludedIndex",
            "lastIncludedTerm",
            "entries",
            "snapshot");
    private static final Pattern MAP_CHANGE = Pattern.compile("java/util/\\w*Map\\.(put.*|remove|clear|merge)");

    /** An assertion in {@code putEntry} can end a run before the log's own method is reached. */
    private static final Pattern STORES =
            Pattern.compile(".*(RaftLog\\.put|\\.putEntry)\\(JL[^;]*RaftLog\\$Entry;\\)V");

    private static final Pattern APPLIES = Pattern.compile(".*GroupNode\\.applyCommand\\(L[^;]*Command;\\)V");

    private final boolean storesEntry;
    private final boolean appliesCommand;
    private final boolean isConstructor;

    private StepRewrite(String signature) {
        storesEntry = STORES.matcher(signature).matches();
        isConstructor = signature.contains(".<init>(");
        appliesCommand = APPLIES.matcher(signature).matches();
    }

    static boolean appliesTo(Set<String> classNames) {
        return classNames.stream().anyMatch(name -> name.endsWith("$RequestVoteReply"));
    }

    static ClassTransform of(String className) {
        return (type, element) -> {
            if (element instanceof MethodModel method) {
                String signature = className + "." + method.methodName().stringValue()
                        + method.methodType().stringValue();
                type.transformMethod(method, MethodTransform.transformingCode(new StepRewrite(signature)));
            } else {
                type.with(element);
            }
        };
    }

    @Override
    public void atStart(CodeBuilder code) {
        if (storesEntry) {
            call(code.lload(code.parameterSlot(0)).aload(code.parameterSlot(1)), "storing", CD_long, CD_Object);
        } else if (appliesCommand) {
            call(code.aload(code.parameterSlot(0)), "applying", CD_Object);
        }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (appliesCommand && element instanceof ReturnInstruction) {
            call(code, "applied");
        }
        if (element instanceof FieldInstruction field && isWatchedAssignment(field)) {
            assignAndReport(code, field);
            return;
        }
        code.with(element);
        if (element instanceof InvokeInstruction invoked) {
            String method =
                    invoked.owner().asInternalName() + "." + invoked.name().stringValue();
            if (MAP_CHANGE.matcher(method).matches()) {
                call(code, "changedMap");
            } else if (appliesCommand && method.equals("java/util/function/Function.apply")) {
                call(code.dup(), "replied", CD_Object);
            }
        }
    }

    /** The messages have fields of the same names, which only their constructors assign. */
    private boolean isWatchedAssignment(FieldInstruction field) {
        return field.opcode() == Opcode.PUTFIELD
                && !isConstructor
                && FIELDS.contains(field.name().stringValue());
    }

    private static void assignAndReport(CodeBuilder code, FieldInstruction field) {
        TypeKind kind = TypeKind.from(field.typeSymbol()).asLoadable();
        if (kind.slotSize() == 2) {
            code.dup2_x1();
        } else {
            code.dup_x1();
        }
        code.with(field);
        if (kind != TypeKind.REFERENCE) {
            code.conversion(kind, TypeKind.LONG).invokestatic(CD_Long, "valueOf", MethodTypeDesc.of(CD_Long, CD_long));
        }
        call(code.loadConstant(field.name().stringValue()), "assigned", CD_Object, CD_String);
    }

    private static void call(CodeBuilder code, String hook, ClassDesc... parameters) {
        code.invokestatic(HOOKS, hook, MethodTypeDesc.of(CD_void, parameters));
    }
}
