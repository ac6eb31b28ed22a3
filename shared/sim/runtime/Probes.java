package sim.runtime;

import java.util.function.Supplier;

/** Receives the calls of node code that was instrumented to report its steps, and passes them to a trace. */
public final class Probes {
    /** Observes one task. */
    public interface Listener {
        /** Called after a step that may have changed the node's state. */
        void stepped(String file, int line);

        /** Called when the code reads a field. */
        void looked(String field);

        /** Called before the code of a line runs. */
        void reached(String file, int line);

        /** Called when {@code ==} or {@code !=} tells two strings or numbers apart although they are equal. */
        void toldApart(Object value, String file, int line);
    }

    private static final ThreadLocal<Listener> LISTENER = new ThreadLocal<>();

    private Probes() {}

    /** Reports the calling thread's steps to {@code listener} from now on. */
    public static void listen(Listener listener) {
        LISTENER.set(listener);
    }

    /** Stops reporting the calling thread's steps. */
    public static void forget() {
        LISTENER.remove();
    }

    /** Whether the calling thread's steps are being reported. */
    public static boolean isObserved() {
        return LISTENER.get() != null;
    }

    /** Runs code that may call a node's methods on the judge's behalf, without reporting those as the node's steps. */
    public static <T> T unobserved(Supplier<T> code) {
        Listener listener = LISTENER.get();
        if (listener == null) {
            return code.get();
        }
        LISTENER.set(null);
        try {
            return code.get();
        } finally {
            LISTENER.set(listener);
        }
    }

    public static void stepped(String file, int line) {
        Listener listener = LISTENER.get();
        if (listener != null) {
            listener.stepped(file, line);
        }
    }

    public static void reached(String file, int line) {
        Listener listener = LISTENER.get();
        if (listener != null) {
            listener.reached(file, line);
        }
    }

    public static void comparedReferences(Object left, Object right, String file, int line) {
        Listener listener = LISTENER.get();
        boolean isValue = left instanceof String || left instanceof Number;
        if (listener != null && isValue && left != right && left.equals(right)) {
            listener.toldApart(left, file, line);
        }
    }

    public static void looked(String field) {
        Listener listener = LISTENER.get();
        if (listener != null) {
            listener.looked(field);
        }
    }
}
