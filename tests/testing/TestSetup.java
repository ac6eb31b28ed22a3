package testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import sim.runtime.NodeOutput;

/**
 * Prepares the JVM for the tests, and stops it if one hangs. JUnit finds this listener in {@code tests/resources}.
 *
 * <p>JUnit's own timeout only interrupts a test. That stops neither a busy loop nor a read from a child process.
 */
public final class TestSetup implements TestExecutionListener {
    private static final Duration LONGEST_TEST = Duration.ofMinutes(10);

    /** The full run's largest cases need minutes of every core, which they share with other tests. */
    private static final Duration LONGEST_TEST_OF_FULL_RUN = Duration.ofMinutes(30);

    private static final int FRAMES_SHOWN = 20;
    private static final Timer TIMER = new Timer("test deadlines", true);

    /** A logger forgets its level unless something refers to it. */
    private static final Logger JQWIK_LOG = Logger.getLogger("net.jqwik");

    // Once per JVM, although a test that runs JUnit itself creates another listener.
    static {
        JQWIK_LOG.setLevel(Level.WARNING); // It would report on every run that its database is off.
        System.setOut(NodeOutput.stdoutOver(System.out)); // The judge captures what nodes print in the same way.
    }

    private final Map<TestIdentifier, TimerTask> deadlines = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            Thread thread = Thread.currentThread();
            Duration limit = Matrix.isFullRun() ? LONGEST_TEST_OF_FULL_RUN : LONGEST_TEST;
            TimerTask deadline = new TimerTask() {
                @Override
                public void run() {
                    giveUp(test, thread, limit);
                }
            };
            deadlines.put(test, deadline);
            TIMER.schedule(deadline, limit.toMillis());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest()) {
            deadlines.remove(test).cancel();
        }
    }

    private static void giveUp(TestIdentifier test, Thread thread, Duration limit) {
        // Surefire buffers System.err, and would lose these lines when the JVM halts.
        var err = new PrintStream(new FileOutputStream(FileDescriptor.err), true);
        err.println("FAILED " + test.getUniqueId());
        err.println("    timed out after " + limit.toSeconds() + " s, here:");
        Stream.of(thread.getStackTrace()).limit(FRAMES_SHOWN).forEach(frame -> err.println("    at " + frame));
        err.println("The remaining tests were not run.");
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }
}
