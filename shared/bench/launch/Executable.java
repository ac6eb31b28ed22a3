package bench.launch;

import bench.process.Children;
import bench.process.NodeHeap;
import bench.process.Platform;
import bench.process.TrialStart;
import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node's source file as a program: a script that becomes java, on one jar with all that the node needs and a cache of loaded
 * and linked classes (JEP 483, JEP 514), with which it starts in a third of the time.
 *
 * @param script the program
 * @param jar what it runs: a jar that needs nothing else
 * @param whyNoCache why it has no cache, and starts slowly; empty where it has one
 */
public record Executable(Path script, Path jar, Optional<String> whyNoCache) {
    private static final String ONE_CARRIER = "-Djdk.virtualThreadScheduler.parallelism=1";

    /** What was measured to pay: most of a node's start is Java code that runs once. */
    private static final List<String> FLAGS = List.of(
            "-XX:-UseG1GC", // java takes one collector only, and the user's variables may have named another
            "-XX:-UseParallelGC",
            "-XX:-UseShenandoahGC",
            "-XX:-UseZGC",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=2", // a third of a start is compiling: compile what runs twice as often
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=CompileThresholdScaling,java.math.BigInteger::*,0.1", // for node.Json's PowersOfFive
            "-Djdk.reflect.useNativeAccessorOnly=true", // makes no classes for the few constructors that a start calls
            "-Xmn6m",
            "-Xms14m", // the less there is, the fewer pages of its tables are written
            "-XX:StringTableSize=4096",
            "-XX:+UseTransparentHugePages", // a third of the page faults, each of which is dear on a virtual machine
            "-XX:TrimNativeHeapInterval=10000", // what compiling took is given back, when all have started
            "-XX:-UsePerfData",
            "-XX:+IgnoreUnrecognizedVMOptions", // some of these may be gone from a later JDK
            "--enable-final-field-mutation=ALL-UNNAMED", // for Jackson; unknown before JDK 26 (JEP 500)
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0", // the cache stays where it was made for, and the nodes share its pages
            "-XX:-AOTReplayTraining", // profiles of the training are read in vain where there is one tier
            "-Djava.locale.providers=FALLBACK", // or Jackson's default date format reads all that is known of locales
            ONE_CARRIER, // one handler at a time runs anyway
            "-XX:+DisplayVMOutputToStderr", // stdout belongs to the protocol
            "-Xlog:disable",
            "-Xlog:all=error:stderr");

    private static final String STAMP = "# made of ";

    private static final String SCRIPT = """
        #!/bin/sh
        %s
        java=%s
        jar=%s
        for part in "$java" "$jar"; do
            [ -f "$part" ] && continue
            echo "$0: $part is missing. Rebuild this executable with ./jbang bin" >&2
            exit 1
        done
        { true 3<&0; } 2>/dev/null || exec </dev/null # else Java takes the first file that it opens for its stdin
        exec "$java" %s $%s -cp "$jar" %s "$@"
        """;

    /**
     * Makes the program, unless it is there and what it is made of has not changed. Somebody who makes the same one at the same
     * time is waited for.
     *
     * @param file the node's source
     * @param script where the program is to be; its parts are put into a folder beside it
     * @throws SourceProblem where {@code file} does not compile, or has no main method
     * @throws IOException where something cannot be written
     */
    public static Executable make(Path file, Path script) throws SourceProblem, IOException {
        return make(NodeSource.read(file), script);
    }

    /** As {@link #make(Path, Path)}, for a source that has been read already. */
    public static Executable make(NodeSource source, Path script) throws SourceProblem, IOException {
        return underLock(source, script, (jar, stamp) -> {
            var made = find(script, jar, stamp);
            return made.isPresent() ? made.get() : make(source, script, jar, stamp);
        });
    }

    /**
     * Builds a node if necessary, and returns the command that starts it from any folder. That is {@code script} on a
     * Unix. Elsewhere it is Java itself, with no start-up cache, because the training ends with a signal.
     */
    public static List<String> command(NodeSource source, Path script) throws SourceProblem, IOException {
        if (Platform.current().isUnix()) {
            return List.of(make(source, script).script().toRealPath().toString());
        }
        return underLock(source, script, (jar, stamp) -> {
            var classes = Compilation.of(source);
            var mainClass = source.mainClass(classes);
            if (Files.notExists(jar)) {
                writeJar(source, classes, mainClass, jar);
                deleteOlder(script, jar.getParent(), stamp);
            }
            return javaCommand(flagsFor(source), jar, mainClass);
        });
    }

    /** Finds or builds something from the jar that belongs to the present version of a source. */
    private interface Builder<T> {
        T build(Path jar, String stamp) throws SourceProblem, IOException;
    }

    private static <T> T underLock(NodeSource source, Path script, Builder<T> builder)
            throws SourceProblem, IOException {
        TrialStart.require(Stream.concat(FLAGS.stream(), Stream.of("-version")).toList());
        var parts = Files.createDirectories(script.toAbsolutePath().normalize().resolveSibling("parts"));
        synchronized (Executable.class) { // the lock below is the whole JVM's
            var name = script.getFileName().toString();
            var lock = parts.resolve(name + ".lock");
            try (var channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock(); // until the channel is closed
                var stamp = stamp(source, parts);
                return builder.build(parts.resolve(name + "-" + stamp + ".jar"), stamp);
            }
        }
    }

    private static Optional<Executable> find(Path script, Path jar, String stamp) throws IOException {
        boolean isThere = Files.isExecutable(script)
                && Files.exists(jar)
                && Files.exists(cache(jar)) // the machine may have been too busy to make one: try again
                && Files.readAllLines(script).contains(STAMP + stamp);
        return isThere ? Optional.of(new Executable(script, jar, Optional.empty())) : Optional.empty();
    }

    private static Path cache(Path jar) {
        return Path.of(jar.toString().replaceFirst("jar$", "aot"));
    }

    private static Executable make(NodeSource source, Path script, Path jar, String stamp)
            throws SourceProblem, IOException {
        var classes = Compilation.of(source);
        var mainClass = source.mainClass(classes);
        writeJar(source, classes, mainClass, jar);

        var flags = flagsFor(source);
        var cache = cache(jar);
        var command = javaCommand(flags, jar, mainClass);
        var whyNoCache = Training.run(command, cache, jar.resolveSibling(script.getFileName() + ".training"));

        if (whyNoCache.isEmpty()) flags.addFirst("-XX:AOTCache=" + cache);
        write(
                script,
                SCRIPT.formatted(
                        STAMP + stamp,
                        quoted(Children.java()),
                        quoted(jar),
                        String.join(" ", flags.stream().map(Executable::quoted).toList()),
                        NodeHeap.VARIABLE,
                        quoted(mainClass)));
        deleteOlder(script, jar.getParent(), stamp);
        return new Executable(script, jar, whyNoCache);
    }

    private static void writeJar(NodeSource source, Map<String, byte[]> classes, String mainClass, Path jar)
            throws SourceProblem, IOException {
        if (OwnThreads.in(source).isEmpty()) {
            source.tryOut(classes, mainClass); // in this JVM, where a node may start no thread
        }
        var unfinished = jar.resolveSibling(jar.getFileName() + ".part"); // a jar that exists counts as built
        Library.writeJar(classes, mainClass, unfinished);
        Files.move(unfinished, jar, StandardCopyOption.ATOMIC_MOVE);
    }

    private static List<String> flagsFor(NodeSource source) throws SourceProblem {
        var flags = new ArrayList<>(FLAGS);
        if (OwnThreads.in(source).isPresent()) {
            flags.remove(ONE_CARRIER); // it would hide races between the node's own virtual threads
        }
        return flags;
    }

    private static List<String> javaCommand(List<String> flags, Path jar, String mainClass) {
        var command = new ArrayList<>(flags);
        command.addFirst(Children.java().toString());
        NodeHeap.shareOf(1).ifPresent(command::add);
        command.addAll(List.of("-cp", jar.toString(), mainClass)); // with -jar it would be opened, for its manifest
        return command;
    }

    private static void write(Path script, String text) throws IOException {
        var temporary = Files.createTempFile(script.toAbsolutePath().getParent(), ".", ".sh");
        Files.writeString(temporary, text);
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(temporary, script, StandardCopyOption.ATOMIC_MOVE);
    }

    /** What the program was made of before. Nodes that run on it have their files open, and Windows keeps those. */
    private static void deleteOlder(Path script, Path parts, String stamp) throws IOException {
        var older = Pattern.quote(script.getFileName().toString()) + "-(?!" + stamp + ")[0-9a-f]{16}\\.(jar|aot)";
        try (var files = Files.list(parts)) {
            for (var file : files.toList())
                if (file.getFileName().toString().matches(older)) file.toFile().delete();
        }
    }

    private static String quoted(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }

    private static String stamp(NodeSource source, Path folder) throws SourceProblem, IOException {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            var parts = new ArrayList<>(List.of(source.text()));
            for (var companion : source.companions()) parts.add(companion.text());
            for (var property : List.of("java.home", "java.vm.version")) parts.add(System.getProperty(property));
            parts.addAll(List.of(SCRIPT, FLAGS.toString(), Training.requests()));
            parts.add(folder.toString()); // the script has absolute paths, so a moved program must be rebuilt
            for (var part : parts) { // each with its length: else text could move from one to the next unseen
                var bytes = part.getBytes(StandardCharsets.UTF_8);
                digest.update((bytes.length + "\n").getBytes(StandardCharsets.UTF_8));
                digest.update(bytes);
            }
            Library.digest(digest);
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
