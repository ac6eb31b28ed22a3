package testnode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** What {@code test-node} did in this JVM. It sets system properties, so a test that uses it must be isolated. */
public record TestNodeRun(int exit, String output) {
    public static TestNodeRun of(Path file, String... options) {
        return of(Map.of(), file, options);
    }

    /** @param properties system properties for this run only */
    public static TestNodeRun of(Map<String, String> properties, Path file, String... options) {
        var arguments = new ArrayList<>(List.of(file.toString()));
        arguments.addAll(List.of(options));
        var output = new StringWriter();
        var before = (Properties) System.getProperties().clone();
        try {
            properties.forEach(System::setProperty);
            int exit = TestNode.commandLine()
                    .setOut(new PrintWriter(output, true))
                    .setErr(new PrintWriter(output, true))
                    .execute(arguments.toArray(String[]::new));
            return new TestNodeRun(exit, output.toString());
        } finally {
            System.setProperties(before);
        }
    }

    public void assertExitsWith(int expected, String... parts) {
        assertEquals(expected, exit, output);
        for (String part : parts) {
            assertTrue(output.contains(part), () -> "no \"" + part + "\" in: " + output);
        }
    }
}
