package bench.source;

/** Receives the calls that {@link StepRewrite} adds to a node's code, and passes them to the running task's listener. */
public final class StepHooks {
    /** Follows one task. Its arguments are objects of the node's own classes. */
    public interface Listener {
        /** The task has assigned one of Raft's fields. A primitive value arrives as a {@code Long}. */
        default void assigned(Starter field, Object value) {}

        /** The task is about to put an entry into its log. This may be called more than once for the entry. */
        default void storing(long index, Object entry) {}

        /** The task is about to remove elements from some list, or has just done so. */
        default void removing() {}

        /** The task has changed some map, or something else that may hold a {@code matchIndex}. */
        default void changedContainer() {}

        /** A group's member is about to apply a command. */
        default void applying(Object command) {}

        /** The command's handler has returned, and so has not refused it. */
        default void replied(Object reply) {}

        default void applied() {}
    }

    public static final ScopedValue<Listener> LISTENER = ScopedValue.newInstance();

    private static final Listener NONE = new Listener() {};

    private StepHooks() {}

    /** Returns the running task's listener, or one that does nothing. */
    public static Listener listener() {
        return LISTENER.orElse(NONE);
    }

    public static void assigned(Object value, Starter field) {
        listener().assigned(field, value);
    }

    public static void storing(long index, Object entry) {
        listener().storing(index, entry);
    }

    public static void removing() {
        listener().removing();
    }

    public static void changedContainer() {
        listener().changedContainer();
    }

    public static void applying(Object command) {
        listener().applying(command);
    }

    public static void replied(Object reply) {
        listener().replied(reply);
    }

    public static void applied() {
        listener().applied();
    }
}
