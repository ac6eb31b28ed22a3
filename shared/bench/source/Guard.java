package bench.source;

import java.io.ByteArrayInputStream;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.ref.WeakReference;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sim.runtime.NodeCode;
import sim.runtime.NodeEnded;

/**
 * Keeps a node under test from taking the bench down with it. Its classes are changed as they are loaded: every method, every
 * backward jump and every return first asks whether the node has been told to stop; ending the JVM ends the node instead, and so
 * does starting a process or a thread. What the code names counts, in calls and in method references; what it finds by reflection
 * does not: an exit of that kind is refused where the bench ends, but nothing can refuse a {@link Runtime#halt}. Sets and maps
 * that Java orders anew in each JVM get {@link OneOrder}, and clocks, randomness and locks get {@link Substitutes}.
 */
public final class Guard {
    static final ClassDesc SELF = ClassDesc.of(Guard.class.getName());
    private static final MethodTypeDesc NOTHING = MethodTypeDesc.of(ConstantDescs.CD_void);
    private static final int DETOUR_FLAGS = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    /** The name of the class loader of nodes under test, by which their frames are known in a stack trace. */
    public static final String LOADER = NodeCode.LOADER;

    /**
     * What a thread was told to stop for. It may end without coming to a further step, and must not keep its run in memory.
     */
    private record Order(WeakReference<Thread> thread, String why) {
        boolean isOver() {
            var left = thread.get();
            return left == null || !left.isAlive();
        }
    }

    private static final Map<Long, Order> orders = new ConcurrentHashMap<>(); // by the thread's number

    /**
     * The highest thread id in {@link #orders}, or 0. A blocked thread may stay there for good, and the threads of later
     * runs, which have higher ids, should not pay for a lookup at every step.
     */
    private static volatile long highestStoppedId;

    private Guard() {}

    /** Lets the node that runs on {@code thread} end at its next step, and at every further one should it catch that. */
    public static synchronized void stop(Thread thread) {
        orders.put(thread.threadId(), new Order(new WeakReference<>(thread), did(thread)));
        highestStoppedId = Math.max(highestStoppedId, thread.threadId());
        thread.interrupt();
    }

    private static String did(Thread thread) {
        return Watchdog.isWaiting(thread.getState())
                ? "blocked its thread, so none of its handlers could run; wait with sleep(), rpc() or promise() instead"
                : "seems to be in an infinite loop" + memory();
    }

    /** What it may have filled meanwhile; then most of the time goes into looking for some that is free. */
    private static String memory() {
        System.gc(); // Otherwise the garbage of earlier runs would count as used.
        var jvm = Runtime.getRuntime();
        long used = jvm.totalMemory() - jvm.freeMemory();
        return used < jvm.maxMemory() / 4 * 3
                ? ""
                : ", and the memory is nearly full (" + (used >> 20) + " of " + (jvm.maxMemory() >> 20) + " MB)";
    }

    /** To be called on the thread of a node that has ended: others may run there next. */
    public static synchronized void ended() {
        orders.remove(Thread.currentThread().threadId());
        Thread.interrupted();
        forgetTheDead();
    }

    /** Else every step of every node would be slower from then on. */
    static synchronized void forgetTheDead() {
        orders.values().removeIf(Order::isOver);
        highestStoppedId = orders.keySet().stream().reduce(0L, Math::max);
    }

    /** Called by guarded code at every step that could be one of endlessly many. */
    public static void check() {
        if (highestStoppedId != 0 && Thread.currentThread().threadId() <= highestStoppedId) {
            throwIfStopped();
        }
    }

    private static void throwIfStopped() {
        var order = orders.get(Thread.currentThread().threadId());
        if (order != null) throw NodeEnded.runaway(order.why);
    }

    /** Called by guarded code before {@link System#exit} and its like. */
    public static void exit(int status) {
        throw new NodeEnded("exited the process with code " + status);
    }

    /** Called by guarded code before it does what no node may. */
    public static void refuse(String what) {
        throw new NodeEnded(what);
    }

    /** The place in a node's own code that a stack trace leads to. */
    public static Optional<StackTraceElement> place(StackTraceElement[] trace) {
        return NodeCode.origin(Stream.of(trace)
                .filter(frame -> LOADER.equals(frame.getClassLoaderName()) && frame.getLineNumber() > 0));
    }

    /**
     * @param classes the class files that were compiled together, by class name
     * @param probed whether the code is also to tell of its steps: see {@link Probe}
     */
    static byte[] guard(
            byte[] classFile, Map<String, byte[]> classes, NodeSource node, Optional<Probe.Rewrite> probed) {
        var file = classFileContext(classes);
        var parsed = file.parse(Substitutes.replaceClasses(classFile));
        var guards = new Guards(parsed, classes);
        var guarded = file.transformClass(
                parsed,
                probed.map(rewrite -> Probe.in(parsed, rewrite).andThen(guards)).orElse(guards));
        if (StepRewrite.appliesTo(classes.keySet())) {
            guarded = file.transformClass(
                    file.parse(guarded), StepRewrite.of(parsed.thisClass().asInternalName()));
        }
        return MonitorRewrite.apply(file, guarded, node);
    }

    /** Returns a context that can compute stack maps for code that uses {@code classes}. */
    private static ClassFile classFileContext(Map<String, byte[]> classes) {
        var resolver = ClassHierarchyResolver.ofResourceParsing((ClassDesc name) -> {
                    var bytes = classes.get(binaryName(name));
                    return bytes == null ? null : new ByteArrayInputStream(bytes);
                })
                .orElse(ClassHierarchyResolver.ofResourceParsing(Guard.class.getClassLoader()))
                .orElse(ClassHierarchyResolver.defaultResolver());
        return ClassFile.of(ClassHierarchyResolverOption.of(resolver));
    }

    static String binaryName(ClassDesc name) {
        var descriptor = name.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1).replace('/', '.');
    }

    /** Changes one class. */
    private static final class Guards implements ClassTransform {
        private final ClassModel type;
        private final Map<String, byte[]> classes;
        private final Map<DirectMethodHandleDesc, Consumer<CodeBuilder>> detours =
                new LinkedHashMap<>(); // what they do

        Guards(ClassModel type, Map<String, byte[]> classes) {
            this.type = type;
            this.classes = classes;
        }

        @Override
        public void accept(ClassBuilder guarded, ClassElement element) {
            var code = CodeTransform.ofStateful(() -> new Steps(this));
            if (element instanceof MethodModel method)
                guarded.transformMethod(method, MethodTransform.transformingCode(code));
            else guarded.with(element);
        }

        @Override
        public void atEnd(ClassBuilder guarded) {
            detours.forEach((detour, body) ->
                    guarded.withMethodBody(detour.methodName(), detour.invocationType(), DETOUR_FLAGS, code -> {
                        var parameters = detour.invocationType().parameterList();
                        for (int i = 0; i < parameters.size(); i++)
                            code.loadLocal(TypeKind.from(parameters.get(i)), code.parameterSlot(i));
                        body.accept(code);
                    }));
        }

        Optional<Refusal> refusal(ClassDesc owner, String name, String descriptor) {
            return Refusal.of(owner, name, descriptor, classes);
        }

        /** A method reference names a method instead of calling it: what is not to be called becomes one of this class. */
        DynamicCallSiteDesc withDetours(InvokeDynamicInstruction reference) {
            var arguments = reference.bootstrapArgs().stream()
                    .map(argument -> detour(argument, reference.typeSymbol().parameterList()))
                    .toArray(ConstantDesc[]::new);
            return DynamicCallSiteDesc.of(
                    reference.bootstrapMethod(), reference.name().stringValue(), reference.typeSymbol(), arguments);
        }

        /** @param receiver the type of what the method is called on, where the reference says that already */
        private ConstantDesc detour(ConstantDesc argument, List<ClassDesc> receiver) {
            if (!(argument instanceof DirectMethodHandleDesc method)) return argument;
            var body = instead(method);
            if (body.isEmpty()) return argument;
            var kind = type.flags().has(AccessFlag.INTERFACE)
                    ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC
                    : DirectMethodHandleDesc.Kind.STATIC;
            var called = method.invocationType();
            var detour = MethodHandleDesc.ofMethod(
                    kind,
                    type.thisClass().asSymbol(),
                    "guarded$" + method.methodName().replaceAll("[<>]", ""), // which stand in a constructor's
                    receiver.isEmpty() ? called : called.changeParameterType(0, receiver.getFirst()));
            detours.put(detour, body.get());
            return detour;
        }

        private Optional<Consumer<CodeBuilder>> instead(DirectMethodHandleDesc method) {
            var name = method.methodName();
            if (OneOrder.replaces(method.owner(), name))
                return Optional.of(code -> {
                    OneOrder.emit(code, name, method.invocationType());
                    code.areturn();
                });
            var substitute = Substitutes.forReference(method);
            if (substitute.isPresent()) {
                var result = TypeKind.from(method.invocationType().returnType());
                return Optional.of(substitute.get().andThen(code -> code.return_(result)));
            }
            return refusal(method.owner(), name, method.lookupDescriptor()).map(refusal -> code -> {
                refusal.emit(code);
                code.aconst_null().athrow(); // which is never reached
            });
        }
    }

    /** Changes one method. */
    private static final class Steps implements CodeTransform {
        private final Guards guards;
        private final Set<Label> behind = new HashSet<>();

        Steps(Guards guards) {
            this.guards = guards;
        }

        @Override
        public void atStart(CodeBuilder code) {
            code.invokestatic(SELF, "check", NOTHING);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            switch (element) {
                case LabelTarget label -> {
                    behind.add(label.label());
                    code.with(element);
                }
                case BranchInstruction branch
                when behind.contains(branch.target()) -> {
                    code.invokestatic(SELF, "check", NOTHING);
                    code.with(element);
                }
                case InvokeInstruction call
                when OneOrder.replaces(call.owner().asSymbol(), call.name().stringValue()) ->
                    OneOrder.emit(code, call.name().stringValue(), call.typeSymbol());
                case InvokeInstruction call -> {
                    guards.refusal(
                                    call.owner().asSymbol(),
                                    call.name().stringValue(),
                                    call.type().stringValue())
                            .ifPresent(refusal -> refusal.emit(code));
                    Substitutes.forCall(call, guards.type)
                            .ifPresentOrElse(substitute -> substitute.accept(code), () -> code.with(element));
                }
                case ReturnInstruction end -> { // after an interrupt that it may have taken for something else
                    code.invokestatic(SELF, "check", NOTHING);
                    code.with(element);
                }
                case InvokeDynamicInstruction reference -> code.invokedynamic(guards.withDetours(reference));
                default -> code.with(element);
            }
        }
    }
}
