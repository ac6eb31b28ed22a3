package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Signals reach a wrapper script and everything that it has started. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SignalsTest {
    /** Prints its own id, that of a child with an empty environment, and that of an orphan. */
    static final String WRAPPER = "env -i sleep 1000 >&2 & echo $$ $! $(sleep 1000 >&2 & echo $!)";

    private Process wrapper;
    private List<Long> family;

    @BeforeEach
    void start() throws IOException {
        wrapper = Children.start(new ProcessBuilder("/bin/sh", "-c", WRAPPER + "; wait"));
        family = Stream.of(wrapper.inputReader().readLine().split(" "))
                .map(Long::valueOf)
                .toList();
        assertEquals(3, family.size());
    }

    @AfterEach
    void kill() {
        Children.kill(List.of(wrapper));
    }

    /** Returns the state as ps shows it: T for stopped, Z for dead. */
    private static char state(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException e) {
            return 'Z'; // it is gone
        }
    }

    static boolean isStopped(long pid) {
        return state(pid) == 'T';
    }

    static boolean isDead(long pid) {
        return state(pid) == 'Z';
    }

    /** A signal takes effect a moment after it is sent. The test's timeout ends the wait if it never does. */
    static void awaitAll(List<Long> pids, Predicate<Long> condition) {
        while (!pids.stream().allMatch(condition)) {
            assertFalse(Thread.currentThread().isInterrupted(), "timed out");
            Thread.yield();
        }
    }

    @Test
    void pausesAndResumesAllProcesses() throws IOException {
        Children.pause(wrapper);
        awaitAll(family, SignalsTest::isStopped);
        Children.resume(wrapper);
        awaitAll(family, pid -> state(pid) == 'S');
    }

    @Test
    void killsAllProcessesWhileTheyArePaused() throws IOException {
        Children.pause(wrapper);
        awaitAll(family, SignalsTest::isStopped);
        Children.kill(List.of(wrapper));
        awaitAll(family, SignalsTest::isDead);
    }
}
