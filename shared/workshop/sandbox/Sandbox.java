package workshop.sandbox;

import bench.check.Target;
import bench.process.Children;
import bench.process.Platform;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a JVM in bubblewrap, without a network and without this process's environment.
 *
 * <p>The JVM can read the system's programs and libraries, the JDK, its class path and the files that the caller names.
 * It does not see the course's folder, because instructors keep downloads, solutions and marks there. It can write only
 * to three small folders in memory that end with it: {@code /tmp}, its working directory, and the one for executables.
 * So it cannot plant a link either, which this process would follow later.
 */
public final class Sandbox {
    /** The option with which {@code check} runs in a sandbox. */
    public static final String OPTION = "--sandbox";

    /**
     * As process 1, the JVM takes all its descendants with it. There is no {@code --die-with-parent}, which means the
     * parent's thread: {@link Children} ends the sandbox instead.
     */
    private static final String OPTIONS = "--unshare-user-try --unshare-pid --unshare-net --unshare-ipc --unshare-uts"
            + " --cap-drop ALL --new-session --as-pid-1";

    /**
     * The JVM reads its limits on processors and memory from {@code /sys}. The JDK of Fedora and RHEL reads the crypto
     * policies.
     */
    private static final List<Path> SYSTEM = Stream.of(
                    "/usr/bin",
                    "/usr/lib",
                    "/usr/lib64",
                    "/bin",
                    "/lib",
                    "/lib64",
                    "/etc/ld.so.cache",
                    "/sys",
                    "/etc/crypto-policies",
                    "/usr/share/crypto-policies")
            .map(Path::of)
            .toList();

    private static final Path TEMPORARY = Path.of("/tmp");
    private static final String MARKER = "IN_THE_JUDGES_SANDBOX";
    private static final String START_UP_CACHE = "-XX:(AOTCache|SharedArchiveFile)=";
    private static final int MAX_LINE_BYTES = 64 << 10;

    private static final String HOW_TO_INSTALL = """
        It needs Linux with user namespaces, and bubblewrap 0.7 or newer: apt install bubblewrap
        Ubuntu 24.04 also needs the AppArmor profile bwrap-userns-restrict:
            sudo apt install apparmor-profiles
            sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/
            sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict\
        """;

    private Sandbox() {}

    /** Whether this JVM runs in a sandbox. */
    public static boolean isInside() {
        return System.getenv(MARKER) != null;
    }

    /**
     * Runs a main class in a sandbox, with this JVM's working directory and the limits of a {@link LimitedJvm}.
     *
     * @param files what it can read of the user's
     * @param output receives each line of its stdout and stderr
     * @return its exit code
     * @throws UserError if the sandbox cannot start
     */
    public static int run(Class<?> main, List<String> arguments, List<Path> files, Consumer<String> output) {
        requireStartable();
        var java = new ArrayList<>(LimitedJvm.command(main));
        java.addAll(arguments);
        try {
            Process process = Children.start(around(java, Path.of(""), files).redirectErrorStream(true));
            try {
                process.getOutputStream().close();
                ShortLines.read(process.getInputStream(), MAX_LINE_BYTES, output);
                return process.onExit().join().exitValue();
            } finally {
                Children.kill(List.of(process));
            }
        } catch (IOException e) {
            throw refusal(e.getMessage(), HOW_TO_INSTALL);
        }
    }

    /** Returns a builder for a {@code java} command line that works in {@code directory}, and can read {@code files}. */
    public static ProcessBuilder around(List<String> java, Path directory, List<Path> files) throws IOException {
        List<Path> visible = Stream.of(
                        SYSTEM, JdkFiles.of(Path.of(System.getProperty("java.home"))), filesOfProgram(java), files)
                .flatMap(List::stream)
                .map(Sandbox::absolute)
                .toList();
        List<Path> writable = List.of(TEMPORARY, absolute(directory), absolute(Target.executables()));
        var command = new ArrayList<>(List.of("bwrap"));
        command.addAll(List.of(OPTIONS.split(" ")));
        command.addAll(new Mounts(visible, writable).options());
        command.addAll(List.of("--chdir", absolute(directory).toString(), "--"));
        command.addAll(java);

        var builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> !name.matches("LANG|LC_.*"));
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "HOME", TEMPORARY.toString(), MARKER, "1"));
        return builder;
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static List<Path> filesOfProgram(List<String> java) {
        int classPathOption = java.indexOf("-cp");
        Stream<String> classPath = Stream.of(java.get(classPathOption + 1).split(File.pathSeparator));
        Stream<String> caches = java.subList(0, classPathOption).stream()
                .filter(option -> option.matches(START_UP_CACHE + ".*"))
                .map(option -> option.replaceFirst(START_UP_CACHE, ""));
        return Stream.concat(classPath, caches)
                .map(Path::of)
                .filter(Path::isAbsolute)
                .toList();
    }

    /**
     * Runs the {@link SandboxTrial}.
     *
     * @throws UserError if it fails
     */
    public static void requireStartable() {
        Platform.current().refusalOf("The sandbox for the learners' code").ifPresent(refusal -> {
            throw new UserError(
                    refusal + " If you trust all of that code, grade with --no-sandbox.", ExitCodes.UNAVAILABLE);
        });
        Children.Finished trial;
        try {
            trial = Children.run(around(LimitedJvm.command(SandboxTrial.class), TEMPORARY, List.of())
                    .redirectErrorStream(true));
        } catch (IOException e) {
            throw refusal(e.getMessage(), HOW_TO_INSTALL);
        }
        List<String> lines = trial.output().lines().toList();
        if (trial.exitCode() == SandboxTrial.JDK_FAILS) {
            throw refusal(
                    "the JDK in " + System.getProperty("java.home") + " fails there with " + lines.getLast(),
                    "It may need a file that the sandbox hides. Set JAVA_HOME to another JDK, such as Temurin.");
        }
        if (trial.exitCode() != 0 && !Children.areEnding()) {
            throw refusal(lines.isEmpty() ? "exit code " + trial.exitCode() : lines.getFirst(), HOW_TO_INSTALL);
        }
    }

    private static UserError refusal(String reason, String advice) {
        return new UserError(
                "The learners' code runs in a sandbox, which cannot start: " + reason.strip() + "\n" + advice + "\n"
                        + "If you trust all of this code with your files and your network, grade with --no-sandbox.",
                ExitCodes.UNAVAILABLE);
    }
}
