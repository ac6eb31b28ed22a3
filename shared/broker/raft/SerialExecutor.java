package broker.raft;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs tasks one at a time, and rejects a task if too many are waiting. Its thread ends when it is idle. */
final class SerialExecutor extends ThreadPoolExecutor {
    private static final int MAX_WAITING = 16;
    private static final int IDLE_SECONDS = 5;

    SerialExecutor(String threadName) {
        super(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING));
        setThreadFactory(Thread.ofPlatform().name(threadName).daemon().factory());
        allowCoreThreadTimeOut(true);
    }
}
