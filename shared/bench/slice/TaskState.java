package bench.slice;

/** What the recorder knows about a task that has not ended. */
final class TaskState {
    final int number;
    final String node;

    /** The task that scheduled this one, or 0. */
    int parent;

    /** The message that started it, until a handler has taken that. */
    Step message;

    /** The innermost method of the node that is running, or null. */
    Frame frame;

    /** What its handler returned, or the latest exception. */
    Step outcome;

    TaskState(int number, String node) {
        this.number = number;
        this.node = node;
    }

    /** Returns the call that the node's code is making, or null. */
    Invocation invocation() {
        return frame == null ? null : frame.invocation;
    }
}
