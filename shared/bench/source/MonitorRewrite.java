package bench.source;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;

/** Turns the {@code synchronized} blocks and methods of one class into calls of {@link SimulatedLocks}. */
final class MonitorRewrite implements ClassTransform {
    private static final ClassDesc LOCKS = ClassDesc.of(SimulatedLocks.class.getName());
    private static final MethodTypeDesc OF_MONITOR = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);
    private static final String ENTER = "enterMonitor";
    private static final String EXIT = "exitMonitor";

    private final ClassDesc owner;

    private MonitorRewrite(ClassDesc owner) {
        this.owner = owner;
    }

    static byte[] apply(ClassFile context, byte[] classFile) {
        ClassModel type = context.parse(classFile);
        if (type.methods().stream().noneMatch(MonitorRewrite::usesMonitor)) {
            return classFile;
        }
        return context.transformClass(type, new MonitorRewrite(type.thisClass().asSymbol()));
    }

    private static boolean usesMonitor(MethodModel method) {
        return method.flags().has(AccessFlag.SYNCHRONIZED)
                || method.code().stream()
                        .flatMap(CodeModel::elementStream)
                        .anyMatch(MonitorInstruction.class::isInstance);
    }

    @Override
    public void accept(ClassBuilder type, ClassElement member) {
        if (!(member instanceof MethodModel method)) {
            type.with(member);
            return;
        }
        type.transformMethod(method, (rewritten, element) -> {
            switch (element) {
                case AccessFlags flags -> rewritten.withFlags(flags.flagsMask() & ~ClassFile.ACC_SYNCHRONIZED);
                case CodeModel body
                when method.flags().has(AccessFlag.SYNCHRONIZED) ->
                    rewritten.withCode(code -> surround(code, method, body));
                case CodeModel body -> rewritten.transformCode(body, MonitorRewrite::rewriteBlock);
                default -> rewritten.with(element);
            }
        });
    }

    private static void rewriteBlock(CodeBuilder code, CodeElement element) {
        if (element instanceof MonitorInstruction monitor) {
            code.invokestatic(LOCKS, monitor.opcode() == Opcode.MONITORENTER ? ENTER : EXIT, OF_MONITOR);
        } else {
            code.with(element);
        }
    }

    /** Emits {@code enterMonitor(m); try { body } finally { exitMonitor(m); }}. */
    private void surround(CodeBuilder code, MethodModel method, CodeModel body) {
        body.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(code::with);
        callWithMonitor(code, method, ENTER);
        Label start = code.newBoundLabel();
        for (CodeElement element : body) {
            if (element instanceof ReturnInstruction) {
                callWithMonitor(code, method, EXIT);
            }
            rewriteBlock(code, element);
        }
        Label handler = code.newBoundLabel();
        callWithMonitor(code, method, EXIT);
        code.athrow();
        code.exceptionCatchAll(start, handler, handler);
    }

    private void callWithMonitor(CodeBuilder code, MethodModel method, String name) {
        if (method.flags().has(AccessFlag.STATIC)) {
            code.loadConstant(owner);
        } else {
            code.aload(code.receiverSlot());
        }
        code.invokestatic(LOCKS, name, OF_MONITOR);
    }
}
