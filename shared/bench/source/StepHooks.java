package bench.source;

/** Receives the calls that {@link StepRewrite} adds to a node's code, and passes them to the running task's listener. */
public final class StepHooks {
    /** Follows one task. Its arguments are objects of the node's own classes. */
    public interface Listener {
        /** The task has assigned one of Raft's fields. A primitive value arrives as a {@code Long}. */
        void assigned(String field, Object value);

        /** The task is about to put an entry into its log. This may be called more than once for the entry. */
        void storing(long index, Object entry);

        /** The task has changed some map. */
        void changedMap();

        /** A group's member is about to apply a command. */
        void applying(Object command);

        /** The command's handler has returned, and so has not refused it. */
        void replied(Object reply);

        void applied();
    }

    public static final ScopedValue<Listener> LISTENER = ScopedValue.newInstance();

    private StepHooks() {}

    public static void assigned(Object value, String field) {
        if (LISTENER.isBound()) {
            LISTENER.get().assigned(field, value);
        }
    }

    public static void storing(long index, Object entry) {
        if (LISTENER.isBound()) {
            LISTENER.get().storing(index, entry);
        }
    }

    public static void changedMap() {
        if (LISTENER.isBound()) {
            LISTENER.get().changedMap();
        }
    }

    public static void applying(Object command) {
        if (LISTENER.isBound()) {
            LISTENER.get().applying(command);
        }
    }

    public static void replied(Object reply) {
        if (LISTENER.isBound()) {
            LISTENER.get().replied(reply);
        }
    }

    public static void applied() {
        if (LISTENER.isBound()) {
            LISTENER.get().applied();
        }
    }
}
