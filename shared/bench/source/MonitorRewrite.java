package bench.source;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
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
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the {@code synchronized} blocks and methods of one class into calls of {@link SimulatedLocks}. */
final class MonitorRewrite implements ClassTransform {
    private static final ClassDesc LOCKS = ClassDesc.of(SimulatedLocks.class.getName());
    private static final MethodTypeDesc OF_MONITOR = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);
    private static final String ENTER = "enterMonitor";
    private static final String EXIT = "exitMonitor";

    /** Matches a line with the keyword as a method's modifier: not in a comment, and not before a block's monitor. */
    private static final Pattern MODIFIER = Pattern.compile("^(?!\\s*\\*)[^/\"]*\\bsynchronized\\b(?!\\s*\\()");

    private final ClassDesc owner;
    private final List<String> sourceLines;

    private MonitorRewrite(ClassDesc owner, List<String> sourceLines) {
        this.owner = owner;
        this.sourceLines = sourceLines;
    }

    /** @param node the class was compiled from this source, or from one of its companions */
    static byte[] apply(ClassFile context, byte[] classFile, NodeSource node) {
        ClassModel type = context.parse(classFile);
        if (type.methods().stream().noneMatch(MonitorRewrite::usesMonitor)) {
            return classFile;
        }
        return context.transformClass(type, new MonitorRewrite(type.thisClass().asSymbol(), sourceLines(type, node)));
    }

    private static List<String> sourceLines(ClassModel type, NodeSource node) {
        Optional<String> fileName = type.findAttribute(Attributes.sourceFile())
                .map(attribute -> attribute.sourceFile().stringValue());
        return Stream.concat(Stream.of(node), companionsOf(node).stream())
                .filter(source ->
                        fileName.equals(Optional.of(String.valueOf(source.file().getFileName()))))
                .findFirst()
                .map(source -> source.text().lines().toList())
                .orElse(List.of());
    }

    private static List<NodeSource> companionsOf(NodeSource node) {
        try {
            return node.companions();
        } catch (SourceProblem _) {
            return List.of(); // A file has gone since it was compiled. Its methods lock at their first statements.
        }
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
        body.elementStream()
                .filter(LineNumber.class::isInstance)
                .map(LineNumber.class::cast)
                .findFirst()
                .ifPresent(first -> code.lineNumber(lineOfModifier(first.line())));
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

    /** A class file has lines only for a method's statements, so this looks for the keyword above the first of them. */
    private int lineOfModifier(int firstStatement) {
        for (int line = Math.min(firstStatement, sourceLines.size()); line >= 1; line--) {
            if (MODIFIER.matcher(sourceLines.get(line - 1)).find()) {
                return line;
            }
        }
        return firstStatement;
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
