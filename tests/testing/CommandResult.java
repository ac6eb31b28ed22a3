package testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.process.Children;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A command's exit code, and its stdout and stderr together. */
public record CommandResult(int exit, String output) {
    /** Runs a command to its end. A launcher or Maven uses the tests' JDK. */
    public static CommandResult of(ProcessBuilder builder) throws IOException {
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", " " + Jvm.QUICK_START, String::concat);
        builder.environment().remove("GOSSIP_GLOMERS_WORKSPACE");
        Children.Finished finished = Children.run(builder.redirectErrorStream(true));
        return new CommandResult(finished.exitCode(), finished.output());
    }

    public static CommandResult of(List<String> command) throws IOException {
        return of(new ProcessBuilder(command));
    }

    public static CommandResult runIn(Path directory, String... command) throws IOException {
        return of(new ProcessBuilder(command).directory(directory.toFile()));
    }

    /** Returns the output. */
    public String assertSucceedsWith(String... parts) {
        assertExitsWith(0, parts);
        return output;
    }

    public void assertExitsWith(int expected, String... parts) {
        assertEquals(expected, exit, output);
        Texts.assertContains(output, parts);
    }
}
