package bench.source;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import sim.runtime.Probes;

/** Rewrites a method so that it tells a trace which lines it runs, which fields it reads, and when state may change. */
public final class Probe implements CodeTransform {
    private static final ClassDesc PROBES = ClassDesc.of(Probes.class.getName());
    private static final MethodTypeDesc FILE_AND_LINE = MethodTypeDesc.of(CD_void, CD_String, CD_int);
    private static final MethodTypeDesc NAME = MethodTypeDesc.of(CD_void, CD_String);
    private static final MethodTypeDesc COMPARED = FILE_AND_LINE.insertParameterTypes(0, CD_Object, CD_Object);

    /** A rewrite that sees each method as the compiler left it. */
    @FunctionalInterface
    public interface Rewrite {
        Rewrite NONE = (_, _) -> CodeTransform.ACCEPT_ALL;

        CodeTransform of(String file, CodeModel method);
    }

    private final String file;
    private final boolean reportsReturns;
    private final CodeTransform rewrite;
    private int line;

    private Probe(String file, boolean reportsReturns, CodeTransform rewrite) {
        this.file = file;
        this.reportsReturns = reportsReturns;
        this.rewrite = rewrite;
    }

    static ClassTransform in(ClassModel type, Rewrite rewrite) {
        // The kernel calls a record's accessors after the handler has ended.
        boolean isRecord = type.findAttribute(Attributes.record()).isPresent();
        String file = type.findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse("?");
        return ClassTransform.transformingMethods((method, element) -> {
            if (element instanceof CodeModel code) {
                method.transformCode(code, new Probe(file, !isRecord, rewrite.of(file, code)));
            } else {
                method.with(element);
            }
        });
    }

    @Override
    public void atStart(CodeBuilder code) {
        rewrite.atStart(code);
    }

    @Override
    public void atEnd(CodeBuilder code) {
        rewrite.atEnd(code);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        Opcode opcode = element instanceof Instruction instruction ? instruction.opcode() : Opcode.NOP;
        if (opcode == Opcode.ARETURN && reportsReturns) {
            report(code, "stepped", FILE_AND_LINE);
        } else if (opcode == Opcode.IF_ACMPEQ || opcode == Opcode.IF_ACMPNE) {
            report(code.dup2(), "comparedReferences", COMPARED);
        }
        rewrite.accept(code, element);
        if (element instanceof LineNumber number) {
            line = number.line();
            report(code, "reached", FILE_AND_LINE);
        } else if (element instanceof InvokeInstruction
                || element instanceof ArrayStoreInstruction
                || opcode == Opcode.PUTFIELD) {
            report(code, "stepped", FILE_AND_LINE);
        } else if (element instanceof FieldInstruction field && opcode == Opcode.GETFIELD) {
            code.loadConstant(field.name().stringValue()).invokestatic(PROBES, "looked", NAME);
        }
    }

    private void report(CodeBuilder code, String probe, MethodTypeDesc type) {
        code.loadConstant(file).loadConstant(line).invokestatic(PROBES, probe, type);
    }
}
