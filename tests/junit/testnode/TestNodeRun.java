package junit.testnode;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import testing.CommandResult;

/** Runs {@code test-node} in this JVM. It sets system properties, so a test that uses it must be isolated. */
public final class TestNodeRun {
    /** Overrides our own {@code junit-platform.properties}, which the real verb does not see. */
    private static final Map<String, String> JUNIT_DEFAULTS = Map.of(
            "junit.platform.discovery.issue.severity.critical", "ERROR",
            "junit.jupiter.execution.parallel.enabled", "false",
            "junit.jupiter.execution.parallel.config.executor-service", "fork_join_pool");

    private TestNodeRun() {}

    public static CommandResult of(Path file, String... options) {
        return of(Map.of(), file, options);
    }

    /** @param properties system properties for this run only */
    public static CommandResult of(Map<String, String> properties, Path file, String... options) {
        var arguments = new ArrayList<>(List.of(file.toString()));
        arguments.addAll(List.of(options));
        var output = new StringWriter();
        var before = (Properties) System.getProperties().clone();
        try {
            JUNIT_DEFAULTS.forEach(System::setProperty);
            properties.forEach(System::setProperty);
            int exit = TestNode.commandLine()
                    .setOut(new PrintWriter(output, true))
                    .setErr(new PrintWriter(output, true))
                    .execute(arguments.toArray(String[]::new));
            return new CommandResult(exit, output.toString());
        } finally {
            System.setProperties(before);
        }
    }
}
