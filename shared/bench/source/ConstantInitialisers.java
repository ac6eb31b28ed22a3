package bench.source;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises a static initialiser that cannot create a mutable object. The final fields that it sets are constants even
 * if their types do not say so, as with {@code Map.of()} or {@code Comparator.comparing(Write::time)}.
 *
 * @param classes the node's own classes, by descriptor
 */
record ConstantInitialisers(Map<String, ClassModel> classes) {
    /** Methods whose result is immutable if their arguments are. */
    private static final Pattern IMMUTABLE_RESULT = Pattern.compile(String.join(
            "|",
            "java/util/(List|Set|Map)\\.(of|copyOf)",
            "java/util/Comparator\\.((comparing|thenComparing|reverse)\\w*|naturalOrder)",
            "java/time/Duration\\.of\\w+",
            "java/lang/(Boolean|Integer|Long|Double)\\.valueOf",
            "java/lang/Class\\.desiredAssertionStatus",
            "java/lang/Record\\.<init>"));

    /** Assumes that the static fields of the node's other classes are constants, so the caller must check those too. */
    boolean createsOnlyConstants(ClassModel type) {
        return code(type, ConstantDescs.CLASS_INIT_NAME)
                .allMatch(element -> createsNothingMutable(element) || constructsPlainRecord(element));
    }

    private boolean constructsPlainRecord(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.name().equalsString(ConstantDescs.INIT_NAME)
                && own(call.owner()).filter(this::isPlainRecord).isPresent();
    }

    private boolean isPlainRecord(ClassModel type) {
        return type.findAttribute(Attributes.record()).isPresent()
                && code(type, ConstantDescs.INIT_NAME).allMatch(this::createsNothingMutable);
    }

    private boolean createsNothingMutable(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                IMMUTABLE_RESULT
                        .matcher(call.owner().asInternalName() + "." + call.name())
                        .matches();
            case InvokeDynamicInstruction lambda ->
                lambda.bootstrapMethod().methodName().equals("metafactory");
            case FieldInstruction access -> isDeclaredByNode(access);
            case Instruction other ->
                switch (other.opcode().kind()) {
                    // A new object is judged by the call of its constructor.
                    case CONSTANT, LOAD, STORE, STACK, OPERATOR, CONVERT, BRANCH, RETURN, NEW_OBJECT -> true;
                    default -> false;
                };
            default -> true; // labels and line numbers
        };
    }

    private boolean isDeclaredByNode(FieldInstruction access) {
        return own(access.owner()).stream()
                .flatMap(type -> type.fields().stream())
                .anyMatch(field -> field.fieldName().equalsString(access.name().stringValue()));
    }

    private Optional<ClassModel> own(ClassEntry type) {
        return Optional.ofNullable(classes.get(type.asSymbol().descriptorString()));
    }

    private static Stream<CodeElement> code(ClassModel type, String methodName) {
        return type.methods().stream()
                .filter(method -> method.methodName().equalsString(methodName))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream);
    }
}
