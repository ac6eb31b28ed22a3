package bench.process;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes that the bench has started, and what those have started. None outlives it, however it ends: a shutdown hook kills
 * them, and where the bench is killed outright, a shell does that was waiting for it.
 *
 * <p>Each has a mark in its environment, which its own children inherit. On Linux they are found by it, whoever their parent is
 * by then. Elsewhere those are not found whose parent has ended of itself.
 */
public final class Children {
    private static final long DEATH_TAKES_AT_MOST_SECONDS = 5;
    private static final String VARIABLE = "STARTED_BY_THE_BENCH";
    private static final Path PROCESSES = Path.of("/proc");
    private static final String MARKS_BEGIN = "<" + ProcessHandle.current().pid() + "-";
    private static final Path SHELL = Path.of("/bin/sh"); // Windows has none, and uses OrphanKiller

    /** Hears who lives, in a line whenever that changes, and kills those who did when the bench can say no more. */
    private static final String WATCHER = """
        trap '' HUP INT TERM # Ctrl-C is for all that run in a terminal
        while read -r line; do processes=$line; done
        end() {
            set -- "$1" $(ps -A -o ppid= -o pid= | sed -n "s/^ *$1  *//p")
            kill -9 "$1"
            shift
            for child; do end "$child"; done
        }
        for process in $processes $(grep -ls '%s' /proc/[0-9]*/environ | cut -d/ -f3); do end "$process"; done
        """;

    private static final AtomicLong started = new AtomicLong();
    private static final Map<Process, String> marks = new ConcurrentHashMap<>(); // of those that have not been killed
    private static PrintStream watcher; // null before there is anybody to watch over
    private static boolean ending;

    static {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(Children::end));
    }

    private Children() {}

    /** The program that this JVM runs in. */
    public static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    /** Starts a process that is killed when the bench ends. */
    public static synchronized Process start(ProcessBuilder builder) throws IOException {
        if (ending) throw new IOException("the judge is shutting down");
        if (watcher == null) watcher = startWatcher();
        var mark = MARKS_BEGIN + started.incrementAndGet() + ">";
        builder.environment().merge(VARIABLE, mark, String::concat); // a bench may have started this one
        var process = builder.start();
        marks.put(process, mark);
        tellWatcher();
        return process;
    }

    /** A process that has exited. Its output is empty if it was redirected. */
    public record Finished(int exitCode, String output) {}

    /** Runs a command without input until it exits, and then kills whatever it has left running. */
    public static Finished run(ProcessBuilder builder) throws IOException {
        Process process = start(builder);
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            process.getOutputStream().close();
            String text = output.readAllAsString();
            return new Finished(process.waitFor(), text);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(
                    "interrupted while waiting for " + builder.command().getFirst(), e);
        } finally {
            kill(List.of(process));
        }
    }

    /** Starts a program that is the user's to close, such as a browser or a pager. It may outlive this JVM. */
    public static Process startDetached(ProcessBuilder builder) throws IOException {
        return builder.start();
    }

    private static PrintStream startWatcher() throws IOException {
        List<String> command = Platform.current().isUnix()
                ? List.of(SHELL.toString(), "-c", WATCHER.formatted(MARKS_BEGIN))
                : JvmCommand.likeThisOne(OrphanKiller.class, List.of());
        var builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD) // whoever reads ours is not to wait for it
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        return new PrintStream(builder.start().getOutputStream(), true);
    }

    private static synchronized void tellWatcher() {
        watcher.println(
                marks.keySet().stream().map(process -> "" + process.pid()).collect(Collectors.joining(" ")));
    }

    /** What kills all that there are and lets no more come; for who ends the JVM without its hooks. */
    public static Runnable ending() {
        return Children::end;
    }

    private static void end() {
        synchronized (Children.class) {
            ending = true; // from now on there are no more to come
        }
        kill(List.copyOf(marks.keySet()));
    }

    /** Returns unless the bench is ending. Then whoever asks has nothing to say any more: it waits for the end. */
    public static void requireToLive() {
        while (areEnding()) LockSupport.park();
    }

    /** Whether the bench is ending, and kills them all. */
    public static synchronized boolean areEnding() {
        return ending;
    }

    /** Kills {@code processes} and all that they have started, and waits until they are gone. */
    public static void kill(List<Process> processes) {
        var marksOfThese =
                processes.stream().map(marks::get).filter(Objects::nonNull).toList();
        for (var process : processes) {
            var descendants = process.descendants().toList(); // before: afterwards they are nobody's
            process.toHandle().destroyForcibly(); // Process.destroyForcibly would discard its unread output
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        var killed = new HashSet<ProcessHandle>();
        while (killed.addAll(marked(marksOfThese))) { // one may have started another just before it died
            killed.forEach(ProcessHandle::destroyForcibly);
        }
        try {
            for (var process : processes) process.waitFor(DEATH_TAKES_AT_MOST_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // they are being killed all the same
        }
        processes.forEach(marks::remove);
        if (!processes.isEmpty()) tellWatcher(); // their ids may soon be somebody else's
    }

    /** Sends SIGSTOP to {@code process} and to everything that it has started. */
    public static void pause(Process process) throws IOException {
        var stopped = new LinkedHashSet<ProcessHandle>();
        while (stopped.addAll(family(process))) { // one may have started another just before it stopped
            signal("STOP", stopped);
        }
    }

    /** Sends SIGCONT to {@code process} and to everything that it has started. */
    public static void resume(Process process) throws IOException {
        signal("CONT", family(process).reversed());
    }

    /** Returns those that are alive of {@code process} and its descendants, the process itself first. */
    private static List<ProcessHandle> family(Process process) {
        var family = new LinkedHashSet<>(List.of(process.toHandle()));
        process.descendants().forEach(family::add);
        family.addAll(marked(Stream.ofNullable(marks.get(process)).toList()));
        return family.stream().filter(ProcessHandle::isAlive).toList();
    }

    /** Java can send only SIGTERM and SIGKILL, so a shell sends the others. It skips a process that has just exited. */
    private static void signal(String name, Collection<ProcessHandle> processes) throws IOException {
        var command = new ArrayList<>(List.of(SHELL.toString(), "-c", "kill -s \"$0\" \"$@\"", name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        var shell = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        shell.onExit().join();
    }

    private static List<ProcessHandle> marked(List<String> marks) {
        if (!Files.isDirectory(PROCESSES)) return List.of();
        return ProcessHandle.allProcesses()
                .filter(process -> marks.stream().anyMatch(environment(process)::contains))
                .toList();
    }

    /** As the process was started with it; nothing where it is somebody else's, or gone. */
    private static String environment(ProcessHandle process) {
        try {
            var file = PROCESSES.resolve(process.pid() + "").resolve("environ");
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
