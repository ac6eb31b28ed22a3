package node;

/**
 * A lock that is held across awaits. Code that never awaits needs no lock, because a node runs one handler at a time.
 * But while a handler awaits a reply, other handlers run, and a mutex keeps them out of the same critical section.
 *
 * <p>Tasks get the lock in the order in which they asked for it. It is not reentrant.
 */
public final class Mutex {
    private final Node node;

    /** Completes when the last task in the queue releases the lock. Null while the lock is free. */
    private Loop.Await<Void> lastInQueue;

    public Mutex(Node node) {
        this.node = node;
    }

    /** Awaits the lock, runs {@code criticalSection}, and releases the lock, also if the section throws. */
    public void run(Runnable criticalSection) {
        OtherThreads.requireLoop(node.context(), "Mutex.run()", ", or use a ReentrantLock between your threads");
        Loop.Await<Void> predecessor = lastInQueue;
        Loop.Await<Void> released = node.promise();
        lastInQueue = released;
        if (predecessor != null) {
            predecessor.get();
        }
        try {
            criticalSection.run();
        } finally {
            if (lastInQueue == released) {
                lastInQueue = null;
            }
            released.complete(null);
        }
    }
}
