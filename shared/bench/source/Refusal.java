package bench.source;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import java.util.Optional;
import node.Node;

/** What a node under test may not do: it ends instead. */
enum Refusal {
    /** Of which the status is told, which such a call has on top of the stack. */
    EXIT(""),

    /** Nobody would end it. */
    PROCESS("starts another process, which a simulated node may not do"),

    /** They would go on when the run has ended, and a shutdown hook even when all have. */
    THREADS(Hazard.THREADS.toString()),

    /** The simulation would wait in real time, and so would all other nodes. */
    BLOCKING(Hazard.BLOCKING.toString()),

    /** The task that would wake it cannot run. */
    WAITING(Hazard.WAITING.toString()),

    /** It has threads too. */
    PARALLEL(Hazard.PARALLEL.toString()),

    /** It ends the JVM when stdin ends. */
    SERVE("calls serve(), which only main() may call");

    private static final MethodTypeDesc OF_STATUS = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
    private static final MethodTypeDesc OF_REASON = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String);

    private final String reason;

    Refusal(String reason) {
        this.reason = reason;
    }

    /**
     * Of calling this method, if it is refused at all.
     *
     * @param descriptor of its parameters and its result, in a class file's words
     * @param classes the class files that were compiled together, by class name
     */
    static Optional<Refusal> of(ClassDesc owner, String name, String descriptor, Map<String, byte[]> classes) {
        if (!owner.isClassOrInterface()) return Optional.empty();
        var ownerName = Guard.binaryName(owner);
        return switch (ownerName + "." + name) {
            case "java.lang.System.exit", "java.lang.Runtime.exit", "java.lang.Runtime.halt" -> Optional.of(EXIT);
            case "java.lang.Runtime.exec", "java.lang.ProcessBuilder.start", "java.lang.ProcessBuilder.startPipeline" ->
                Optional.of(PROCESS);
            default ->
                name.equals("serve") && isNode(ownerName, classes)
                        ? Optional.of(SERVE)
                        : Hazard.ofUsing(ownerName.replace('.', '/') + "." + name + descriptor)
                                .flatMap(Refusal::of);
        };
    }

    private static Optional<Refusal> of(Hazard hazard) {
        return switch (hazard) {
            case THREADS -> Optional.of(THREADS);
            case BLOCKING -> Optional.of(BLOCKING);
            case WAITING -> Optional.of(WAITING);
            case PARALLEL -> Optional.of(PARALLEL);
            default -> Optional.empty();
        };
    }

    private static boolean isNode(String type, Map<String, byte[]> classes) {
        if (!classes.containsKey(type)) return type.equals(Node.class.getName());
        return ClassFile.of()
                .parse(classes.get(type))
                .superclass()
                .filter(parent -> isNode(parent.asInternalName().replace('/', '.'), classes))
                .isPresent();
    }

    /** Calls the method of {@link Guard} that ends the node. */
    void emit(CodeBuilder code) {
        if (this == EXIT) code.dup().invokestatic(Guard.SELF, "exit", OF_STATUS);
        else code.loadConstant(reason).invokestatic(Guard.SELF, "refuse", OF_REASON);
    }
}
