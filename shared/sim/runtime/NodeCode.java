package sim.runtime;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the code of a node's author from that of the JDK and the libraries, so that messages cite the right line. */
public final class NodeCode {
    /** The name of a class loader that loads node code only. */
    public static final String LOADER = "nodes under test";

    private static final List<String> LIBRARIES = List.of(
            "node.", "kv.", "sim.", "bench.", "tools.jackson.", "com.fasterxml.", "org.junit.", "org.opentest4j.");

    /** How often a line must occur among the JVM's 1024 frames to indicate an endless recursion. */
    private static final int ENDLESS = 50;

    private static final ClassValue<Boolean> IS_NODE_CODE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            ClassLoader loader = type.getClassLoader();
            return loader != null && contains(loader.getName(), type.getModule().getName(), type.getName());
        }
    };

    private NodeCode() {}

    public static boolean contains(Class<?> type) {
        return IS_NODE_CODE.get(type);
    }

    /** Whether the frame is a known line of node code. */
    public static boolean contains(StackTraceElement frame) {
        return frame.getLineNumber() > 0
                && contains(frame.getClassLoaderName(), frame.getModuleName(), frame.getClassName());
    }

    private static boolean contains(String loader, String module, String className) {
        return LOADER.equals(loader) || module == null && LIBRARIES.stream().noneMatch(className::startsWith);
    }

    /** Returns the line of node code that a stack trace leads to. */
    public static Optional<StackTraceElement> place(StackTraceElement[] trace) {
        return origin(Stream.of(trace).filter(NodeCode::contains));
    }

    /** Returns the first of a stack trace's places, or the one that repeats if the trace is an endless recursion. */
    public static <T> Optional<T> origin(Stream<T> places) {
        var counts = new LinkedHashMap<T, Integer>();
        places.forEach(place -> counts.merge(place, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Comparator.comparing(place -> place.getValue() < ENDLESS ? 0 : place.getValue()))
                .map(Map.Entry::getKey);
    }

    /** Returns the exception's own description, or its class name if its {@code toString} throws too. */
    public static String describe(Throwable thrown) {
        try {
            return thrown.toString();
        } catch (RuntimeException | StackOverflowError _) {
            return thrown.getClass().getName();
        }
    }
}
