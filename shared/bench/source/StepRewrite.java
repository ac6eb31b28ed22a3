package bench.source;

import static java.lang.constant.ConstantDescs.CD_Long;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Makes code that builds on the starters of stages 8 and 9 call {@link StepHooks}. It goes by the starters' names, so
 * a learner's files need no calls of their own.
 */
final class StepRewrite implements CodeTransform {
    private static final ClassDesc HOOKS = ClassDesc.of(StepHooks.class.getName());
    private static final ClassDesc STARTER = ClassDesc.of(Starter.class.getName());
    private static final Pattern CONTAINER_CHANGE = Pattern.compile(
            ".*Map\\.(put.*|remove|clear|merge|compute.*|replace.*)|.*List\\.set|.*/Atomic\\w+\\.(set|.*And.*)");
    private static final Pattern REMOVAL = Pattern.compile(".*(List|Iterator)\\.(clear|remove.*|retainAll|poll.*)");

    private final boolean storesEntry;
    private final boolean appliesCommand;
    private final boolean isConstructor;

    private StepRewrite(String signature, MethodModel method) {
        storesEntry = Starter.STORES_ENTRY.matcher(signature).matches() && !comparesTerms(method);
        isConstructor = signature.contains(".<init>(");
        appliesCommand = Starter.APPLIES_COMMAND.matcher(signature).matches();
    }

    /** Such a method may find that the log has the entry, and then store nothing. */
    private static boolean comparesTerms(MethodModel method) {
        return method.code().stream()
                .flatMap(CodeModel::elementStream)
                .anyMatch(element -> element instanceof InvokeInstruction invoked
                        && Starter.TERM_LOOKUPS.contains(invoked.name().stringValue()));
    }

    static boolean appliesTo(Set<String> classNames) {
        return Starter.TYPICAL_CLASSES.stream()
                .anyMatch(typical -> classNames.stream().anyMatch(name -> name.endsWith(typical.className())));
    }

    static ClassTransform of(String className) {
        return (type, element) -> {
            if (element instanceof MethodModel method) {
                String signature = className + "." + method.methodName().stringValue()
                        + method.methodType().stringValue();
                type.transformMethod(method, MethodTransform.transformingCode(new StepRewrite(signature, method)));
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
        if (element instanceof FieldInstruction field && isAssignment(field)) {
            Optional<Starter> name = Starter.watched(field.name().stringValue());
            if (name.isPresent()) {
                assignAndReport(code, field, name.get());
                return;
            }
        }
        if (element instanceof InvokeInstruction invoked
                && REMOVAL.matcher(nameOf(invoked)).matches()) {
            call(code, "removing");
            call(code.with(element), "removing");
            return;
        }
        code.with(element);
        if (element instanceof InvokeInstruction invoked) {
            String method = nameOf(invoked);
            if (CONTAINER_CHANGE.matcher(method).matches()) {
                call(code, "changedContainer");
            } else if (method.equals(Starter.HANDLER_CALL)
                    || (appliesCommand && method.equals(Starter.DIRECT_HANDLER_CALL))) {
                call(code.dup(), "replied", CD_Object);
            }
        } else if (mayStoreMatchIndex(element)) {
            call(code, "changedContainer");
        }
    }

    private static String nameOf(InvokeInstruction invoked) {
        return invoked.owner().asInternalName() + "." + invoked.name().stringValue();
    }

    private boolean mayStoreMatchIndex(CodeElement element) {
        return switch (element) {
            case ArrayStoreInstruction store -> store.opcode() == Opcode.LASTORE || store.opcode() == Opcode.IASTORE;
            case FieldInstruction field ->
                isAssignment(field) && Starter.isMatchIndex(field.name().stringValue());
            default -> false;
        };
    }

    /** The messages have fields of the same names, which only their constructors assign. */
    private boolean isAssignment(FieldInstruction field) {
        return field.opcode() == Opcode.PUTFIELD && !isConstructor;
    }

    private static void assignAndReport(CodeBuilder code, FieldInstruction field, Starter name) {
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
        call(code.getstatic(STARTER, name.name(), STARTER), "assigned", CD_Object, STARTER);
    }

    private static void call(CodeBuilder code, String hook, ClassDesc... parameters) {
        code.invokestatic(HOOKS, hook, MethodTypeDesc.of(CD_void, parameters));
    }
}
