package broker.check;

import bench.process.Children;
import bench.process.Launcher;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How to start a broker.
 *
 * @param command a program that replaces itself with the broker's JVM, so that signals reach the broker
 * @param flags added to the flags that give a broker its name, ports and data directory
 * @param foundingFlags added for the first start of a cluster's first broker
 * @param jvmOptions options for the JVM, none of which may contain a space
 * @param environment added to the environment of this process
 */
public record BrokerProgram(
        List<String> command,
        List<String> flags,
        List<String> foundingFlags,
        List<String> jvmOptions,
        Map<String, String> environment) {
    public static final int HEAP_MEGABYTES = 512;
    public static final String NEW_CLUSTER = "--new-cluster";

    /** Returns the script of stage 7. */
    public static Path script() {
        return Repository.root().resolve("challenges").resolve("7.java");
    }

    /** Builds stage 7 with the launcher, which reports its progress and any errors on stderr. */
    public static BrokerProgram build() {
        UserError.unlessUnix("Stage 7");
        if (!Files.isRegularFile(script())) {
            throw new UserError(
                    "there is no " + script() + ". Stage 7 needs a clone of the repository.", ExitCodes.UNAVAILABLE);
        }
        var launcher = new Launcher(Repository.root());
        var script = script().toAbsolutePath().toString();
        if (exitCodeOf(launcher.builder("build", script).redirectOutput(Redirect.DISCARD)) != 0) {
            Children.requireToLive();
            throw new UserError(script() + " could not be built.", ExitCodes.UNAVAILABLE);
        }
        return of(launcher.builder("run", script).command());
    }

    /** Runs {@code command} with the standard heap. A broker that fills its heap exits, so that it is noticed. */
    public static BrokerProgram of(List<String> command) {
        return new BrokerProgram(
                command,
                List.of(),
                List.of(NEW_CLUSTER),
                List.of("-Xmx" + HEAP_MEGABYTES + "m", "-XX:+ExitOnOutOfMemoryError"),
                Map.of());
    }

    public BrokerProgram withFlags(String... more) {
        return new BrokerProgram(command, concat(flags, more), foundingFlags, jvmOptions, environment);
    }

    /** For a benchmark's baseline from a commit whose brokers found a cluster whenever they have no seeds. */
    public BrokerProgram withoutFoundingFlags() {
        return new BrokerProgram(command, flags, List.of(), jvmOptions, environment);
    }

    /** Later options override earlier ones, so {@code -Xmx1g} changes the heap. */
    public BrokerProgram withJvmOptions(String... more) {
        return new BrokerProgram(command, flags, foundingFlags, concat(jvmOptions, more), environment);
    }

    BrokerProgram withVariable(String name, String value) {
        var variables = new HashMap<>(environment);
        variables.put(name, value);
        return new BrokerProgram(command, flags, foundingFlags, jvmOptions, Map.copyOf(variables));
    }

    ProcessBuilder builder(List<String> identityFlags) {
        var builder = new ProcessBuilder(
                Stream.of(command, identityFlags, flags).flatMap(List::stream).toList());
        builder.environment().merge("JDK_JAVA_OPTIONS", String.join(" ", jvmOptions), (own, ours) -> own + " " + ours);
        builder.environment().putAll(environment);
        return builder;
    }

    private static List<String> concat(List<String> words, String... more) {
        return Stream.concat(words.stream(), Stream.of(more)).toList();
    }

    /** Runs a short-lived command to its end. */
    static int exitCodeOf(ProcessBuilder builder) {
        try {
            return Children.run(builder).exitCode();
        } catch (IOException e) {
            throw new ClusterException("cannot run " + builder.command().getFirst() + ": " + e.getMessage(), e);
        }
    }
}
