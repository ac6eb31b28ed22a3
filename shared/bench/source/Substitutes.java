package bench.source;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the code that a simulated node runs in place of a JDK method that reads a clock, draws a random number, finds a
 * logger or may block. To cover another method, add a substitute with {@link Replaces} to one of the classes listed
 * here.
 */
final class Substitutes {
    private static final Map<Signature, List<Method>> BY_ORIGINAL = Stream.of(
                    SimulatedClocks.class,
                    SimulatedRandomness.class,
                    SimulatedLocks.class,
                    SimulatedLoggers.class,
                    BlockingCalls.class)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(method -> method.isAnnotationPresent(Replaces.class))
            .collect(Collectors.groupingBy(Substitutes::originalOf));

    private static final ClassDesc CLOCK = describe(Clock.class);

    private record Signature(String name, MethodTypeDesc type) {}

    private Substitutes() {}

    /** Returns code with the same effect on the stack as {@code call}, if the call has a substitute. */
    static Optional<Consumer<CodeBuilder>> forCall(InvokeInstruction call, ClassModel caller) {
        var substitute = find(call.owner().asSymbol(), new Signature(call.name().stringValue(), call.typeSymbol()));
        if (call.opcode() != Opcode.INVOKESPECIAL) {
            return substitute;
        }
        boolean mayCallSuper = !call.name().equalsString(ConstantDescs.INIT_NAME)
                || caller.superclass().equals(Optional.of(call.owner()));
        return mayCallSuper ? Optional.empty() : substitute.map(code -> code.andThen(Substitutes::dropUnconstructed));
    }

    /** Returns code that turns the arguments of a method reference into its result, if the method has a substitute. */
    static Optional<Consumer<CodeBuilder>> forReference(DirectMethodHandleDesc method) {
        if (method.kind() == DirectMethodHandleDesc.Kind.GETTER) {
            return Optional.empty(); // The generated methods of a record refer to its fields.
        }
        return find(
                method.owner(),
                new Signature(method.methodName(), MethodTypeDesc.ofDescriptor(method.lookupDescriptor())));
    }

    /** Whether an instruction calls, or refers to, a method that behaves differently on each simulated node. */
    static boolean appliesTo(CodeElement instruction, ClassModel caller) {
        ClassDesc renamed = describe(ThreadLocalRandom.class);
        return switch (instruction) {
            case InvokeInstruction call ->
                call.owner().asSymbol().equals(renamed) || forCall(call, caller).isPresent();
            case InvokeDynamicInstruction lambda ->
                lambda.bootstrapArgs().stream()
                        .anyMatch(argument -> argument instanceof DirectMethodHandleDesc method
                                && (method.owner().equals(renamed)
                                        || forReference(method).isPresent()));
            default -> false;
        };
    }

    /** No substitute could return a {@code ThreadLocalRandom}, which is final, so the whole class is replaced. */
    static byte[] replaceClasses(byte[] classFile) {
        return ClassRenaming.apply(classFile, ThreadLocalRandom.class, SimulatedThreadLocalRandom.class);
    }

    private static Optional<Consumer<CodeBuilder>> find(ClassDesc owner, Signature called) {
        if (isNowWithoutClock(owner, called)) {
            return Optional.of(code -> callNowWithClock(code, owner, called.type()));
        }
        return BY_ORIGINAL.getOrDefault(called, List.of()).stream()
                .filter(method -> replacesMethodOf(owner, method.getAnnotation(Replaces.class)))
                .findFirst()
                .map(method -> code ->
                        code.invokestatic(describe(method.getDeclaringClass()), method.getName(), typeOf(method)));
    }

    private static boolean isNowWithoutClock(ClassDesc owner, Signature called) {
        return called.name().equals("now")
                && owner.packageName().startsWith("java.time")
                && !called.type().parameterList().contains(CLOCK);
    }

    /** Every {@code now()} and {@code now(zone)} in {@code java.time} has an overload that takes a clock. */
    private static void callNowWithClock(CodeBuilder code, ClassDesc owner, MethodTypeDesc now) {
        String factory = now.parameterCount() == 0 ? "systemDefaultZone" : "system";
        code.invokestatic(describe(SimulatedClocks.class), factory, now.changeReturnType(CLOCK));
        code.invokestatic(owner, "now", MethodTypeDesc.of(now.returnType(), CLOCK));
    }

    /** Removes the two references that {@code new} and {@code dup} left below the substitute's result. */
    private static void dropUnconstructed(CodeBuilder code) {
        code.swap().pop();
        code.swap().pop();
    }

    private static boolean replacesMethodOf(ClassDesc owner, Replaces replaces) {
        return Stream.of(replaces.value())
                .anyMatch(type -> replaces.kind() == Replaces.Kind.INSTANCE
                        ? isSubtype(owner, type)
                        : owner.equals(describe(type)));
    }

    /** A node's own class counts only as an {@code Object}, because it may override the methods of other types. */
    private static boolean isSubtype(ClassDesc owner, Class<?> type) {
        Class<?> jdkClass = Class.forName(Object.class.getModule(), Guard.binaryName(owner));
        return type.isAssignableFrom(jdkClass == null ? Object.class : jdkClass);
    }

    private static Signature originalOf(Method substitute) {
        MethodTypeDesc type = typeOf(substitute);
        Replaces replaces = substitute.getAnnotation(Replaces.class);
        String name = substitute.getName();
        return switch (replaces.kind()) {
            case STATIC -> new Signature(name, type);
            case INSTANCE -> new Signature(name, type.dropParameterTypes(0, 1));
            case CONSTRUCTOR -> new Signature(ConstantDescs.INIT_NAME, type.changeReturnType(ConstantDescs.CD_void));
        };
    }

    private static MethodTypeDesc typeOf(Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .describeConstable()
                .orElseThrow();
    }

    private static ClassDesc describe(Class<?> type) {
        return ClassDesc.of(type.getName());
    }
}
