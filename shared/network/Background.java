package network;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import node.FatalError;

/** The threads and the log of a node's process. */
final class Background {
    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(10);
    private static final Map<String, Long> LOGGED_AT_NANOS = new HashMap<>();

    /** The terminal of {@code cluster}. A process that runs on its own has only its log. */
    private static volatile Consumer<String> terminal = _ -> {};

    private Background() {}

    static void announceTo(Consumer<String> newTerminal) {
        terminal = newTerminal;
    }

    /** Starts a thread. If it throws, the process crashes, because a node must not run on without a part of itself. */
    static Thread start(String name, Runnable task) {
        return Thread.ofPlatform()
                .name(name)
                .daemon()
                .uncaughtExceptionHandler((_, problem) -> crash(problem))
                .start(task);
    }

    static void crash(Throwable problem) {
        try {
            if (problem instanceof FatalError && problem.getCause() != null) {
                problem.getCause().printStackTrace(); // The log shows the line of the user's code.
            }
            if (problem instanceof FatalError || problem instanceof UncheckedIOException) {
                announce(NodeProcess.FATAL + problem.getMessage());
            } else {
                problem.printStackTrace();
                terminal.accept(NodeProcess.FATAL + problem);
            }
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    static void log(String line) {
        System.err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
    }

    /** Logs a line that the user must see without looking for it. */
    static void announce(String line) {
        log(line);
        terminal.accept(line);
    }

    /** Announces a problem that can recur with every message, but leaves a pause before it repeats the same line. */
    static synchronized void announceSeldom(String line) {
        long nowNanos = System.nanoTime();
        LOGGED_AT_NANOS.values().removeIf(atNanos -> nowNanos - atNanos > REPEAT_INTERVAL.toNanos());
        if (!LOGGED_AT_NANOS.containsKey(line)) {
            LOGGED_AT_NANOS.put(line, nowNanos);
            announce(line);
        }
    }
}
