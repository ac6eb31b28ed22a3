package workshop.sandbox;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;

/** Closes two ways into a sandboxed worker that neither the {@link AllowList} nor the {@link Sandbox} can see. */
public final class Confinement {
    private static final int PR_SET_DUMPABLE = 4;

    /**
     * Jackson loads a class that JSON names, for example for a field of the type {@code Class}. It asks the context
     * class loader first, and after an exception, but not after an error, it would try its own.
     */
    private static final ClassLoader NO_CLASSES = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) {
            throw new LinkageError("a graded node may not load the class " + name + " by its name");
        }
    };

    /** Other threads inherit their context class loader, but those of the common pool do not. */
    public static final class CommonPoolThreads implements ForkJoinPool.ForkJoinWorkerThreadFactory {
        @Override
        public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
            ForkJoinWorkerThread thread = new ForkJoinWorkerThread(pool) {};
            thread.setContextClassLoader(NO_CLASSES);
            return thread;
        }
    }

    private Confinement() {}

    /** Call this at the start of the main method, before there are other threads. */
    public static void forbidLoadingByName() {
        System.setProperty("java.util.concurrent.ForkJoinPool.common.threadFactory", CommonPoolThreads.class.getName());
        Thread.currentThread().setContextClassLoader(NO_CLASSES);
    }

    /**
     * Keeps other processes from tracing this one, and from taking its memory or its socket. Call this before a node
     * runs as a process, because the node can replace its own executable with any program.
     */
    @SuppressWarnings("restricted")
    public static void forbidTracing() {
        Linker linker = Linker.nativeLinker();
        MethodHandle prctl = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("prctl"),
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
        int result;
        try {
            result = (int) prctl.invokeExact(PR_SET_DUMPABLE, 0L);
        } catch (Throwable e) {
            throw new IllegalStateException("prctl cannot be called", e);
        }
        if (result != 0) {
            throw new IllegalStateException("the system has refused prctl(PR_SET_DUMPABLE)");
        }
    }
}
