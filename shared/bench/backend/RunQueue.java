package bench.backend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Reads from Linux how long a process was ready to run but had no core. On other systems the result is zero. */
final class RunQueue {
    private RunQueue() {}

    /** Returns the sum over the live threads of the process and of its descendants. */
    static Duration waitOf(Process process) {
        Stream<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants());
        return Duration.ofNanos(family.mapToLong(RunQueue::nanosOfProcess).sum());
    }

    private static long nanosOfProcess(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(process.pid()), "task"))) {
            return threads.mapToLong(RunQueue::nanosOfThread).sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    /** The file has the time on a core, the time in the run queue, and the number of time slices. */
    private static long nanosOfThread(Path thread) {
        try {
            return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[1]);
        } catch (IOException e) {
            return 0; // The thread has ended.
        }
    }
}
