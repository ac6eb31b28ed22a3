package bench.source;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.Map;
import sim.runtime.Probes;

/**
 * Tells of every step that may change something, and of every answer that is given back, which line took it, and which fields
 * were looked at. Classes are changed to do so as they are loaded, and only for runs that are to be explained.
 */
final class Probe {
    private static final ClassDesc SELF = ClassDesc.of(Probes.class.getName());
    private static final MethodTypeDesc FILE_AND_LINE =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String, ConstantDescs.CD_int);

    private static final MethodTypeDesc NAME = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String);

    private Probe() {}

    /** @param classes the class files that were compiled together, by class name */
    static ClassTransform in(ClassModel type, Map<String, byte[]> classes) {
        boolean isRecord = type.superclass()
                .filter(parent -> parent.asInternalName().equals("java/lang/Record"))
                .isPresent(); // whose fields are read after the handler
        var file = type.findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse("?");
        Map<ClassDesc, ClassModel> own = new HashMap<>();
        classes.forEach(
                (name, bytes) -> own.put(ClassDesc.of(name), ClassFile.of().parse(bytes)));
        return ClassTransform.transformingMethods((method, element) -> {
            if (element instanceof CodeModel code) {
                var branches = new BranchProbe(file, code, new Branches(code, own));
                method.transformCode(code, branches.andThen(new Steps(file, !isRecord)));
            } else {
                method.with(element);
            }
        });
    }

    private static final class Steps implements CodeTransform {
        private final String file;
        private final boolean tellsOfReturns;
        private int line;

        Steps(String file, boolean tellsOfReturns) {
            this.file = file;
            this.tellsOfReturns = tellsOfReturns;
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (tellsOfReturns && element instanceof ReturnInstruction end && end.opcode() == Opcode.ARETURN)
                tell(code);
            code.with(element);
            if (element instanceof LineNumber number) {
                line = number.line();
                code.loadConstant(file).loadConstant(line).invokestatic(SELF, "reached", FILE_AND_LINE);
            }
            if (mayChangeSomething(element)) tell(code);
            if (element instanceof FieldInstruction field && field.opcode() == Opcode.GETFIELD)
                code.loadConstant(field.name().stringValue()).invokestatic(SELF, "looked", NAME);
        }

        private void tell(CodeBuilder code) {
            code.loadConstant(file).loadConstant(line).invokestatic(SELF, "stepped", FILE_AND_LINE);
        }

        private static boolean mayChangeSomething(CodeElement element) {
            return switch (element) {
                case InvokeInstruction call -> !call.owner().matches(SELF);
                case ArrayStoreInstruction store -> true;
                case FieldInstruction field -> field.opcode() == Opcode.PUTFIELD;
                default -> false;
            };
        }
    }
}
