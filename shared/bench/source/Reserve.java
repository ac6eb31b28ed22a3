package bench.source;

/**
 * Memory that is kept back for when there is no other. To end a run that has filled it takes some too: a task goes on to its end,
 * threads unwind, a verdict is written. Without room each of their steps costs a whole collection, or fails.
 */
public final class Reserve {
    private static final int BYTES = 4 << 20;

    private static volatile byte[] kept;

    private Reserve() {}

    static void keep() {
        if (kept == null) kept = new byte[BYTES];
    }

    /** Makes it free for all, until the next run begins. */
    public static void release() {
        kept = null;
        System.gc(); // one that Java begins by itself may end in an OutOfMemoryError, however much it frees
    }
}
