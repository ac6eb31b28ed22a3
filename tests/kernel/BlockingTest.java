package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Outcome;
import bench.run.Verdict;
import bench.source.SourceProblem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that would hang on one of Java's locks or blocking calls is told where, and what to use instead. */
class BlockingTest {
    private static final String OVERLAPPING_REQUESTS = "--node-count 1 --concurrency 4";

    private static String failureOf(String members) throws SourceProblem {
        return ScriptedNode.run(ScriptedNode.with(members), OVERLAPPING_REQUESTS, 1)
                .gravest()
                .text();
    }

    private static void assertPasses(String options, String members) throws SourceProblem {
        Outcome outcome = ScriptedNode.run(ScriptedNode.with(members), options, 1);
        assertEquals(List.of(), outcome.anomalies(), outcome.log()::toString);
        assertEquals(Verdict.PASS, outcome.verdict());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "synchronized void handle() { pause(); }",
                "void handle() { synchronized (this) { pause(); } }",
                "void handle() { locked(this); } static synchronized void locked(A a) { a.pause(); }",
                "ReentrantLock l = new ReentrantLock(); void handle() { l.lock(); pause(); l.unlock(); }",
                "ReentrantLock l = new ReentrantLock(); void handle() { Runnable r = l::lock; r.run(); pause(); }",
                "ReadWriteLock l = new ReentrantReadWriteLock(); int n; void handle() { (n++ == 0 ? l.readLock() :"
                        + " l.writeLock()).lock(); pause(); }"
            })
    void lockHeldAcrossAnAwaitIsReportedWithItsLines(String handler) throws SourceProblem {
        String failure = failureOf(handler + "\nvoid pause() { sleep(Duration.ofSeconds(1)); }");

        assertTrue(failure.startsWith("n0 holds a lock across an await; use a Mutex"), failure);
        assertTrue(failure.contains("took the lock at A.java:6 and awaits at A.java:7"), failure);
        assertTrue(failure.endsWith(", at A.java:6"), failure);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        new CompletableFuture<>().get()                    | Future.get()          | promise()
        new FutureTask<>(() -> 1).get(1, TimeUnit.HOURS)   | Future.get()          | promise()
        new CompletableFuture<>().join()                   | Future.join()         | promise()
        new CountDownLatch(1).await()                      | CountDownLatch.await  | Parallel
        new Semaphore(0).acquire()                         | Semaphore.acquire()   | Mutex
        new LinkedBlockingQueue<>().take()                 | BlockingQueue.take()  | node.Condition
        synchronized (this) { wait(); }                    | another thread wakes  | node.Condition
        new ReentrantLock().newCondition().await()         | another thread wakes  | node.Condition
        """)
    void callThatWouldBlockIsReportedWithItsRemedy(String call, String problem, String remedy) throws SourceProblem {
        String failure = failureOf("void handle() throws Exception { " + call + "; }");

        assertTrue(failure.contains(problem) && failure.contains(remedy) && failure.endsWith("A.java:6"), failure);
    }

    @Test
    void locksAndCallsThatNeverBlockAreAllowed() throws SourceProblem {
        assertPasses(OVERLAPPING_REQUESTS, """
            final Lock lock = new ReentrantLock();
            synchronized long nested(int depth) { notifyAll(); return depth == 0 ? 0 : nested(depth - 1); }
            synchronized void fails() { throw new ArithmeticException(); }
            synchronized void recovers() { try { fails(); } catch (ArithmeticException e) { notify(); } }
            void handle() throws Exception {
                synchronized (this) { nested(2); }
                recovers();
                lock.lock();
                lock.unlock();
                CompletableFuture.completedFuture("done").get().length();
                new LinkedBlockingQueue<>(List.of("head")).take().length();
                new CountDownLatch(0).await();
                new Semaphore(1).acquire();
                sleep(Duration.ofMillis(200));
            }
            """);
    }

    @Test
    void nodesDoNotShareTheMonitorOfAClass() throws SourceProblem {
        assertPasses(
                "--node-count 2 --concurrency 2",
                "void handle() { synchronized (A.class) { sleep(Duration.ofMillis(200)); } }");
    }
}
