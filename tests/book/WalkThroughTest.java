package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.Children;
import broker.check.BrokerProgram;
import broker.check.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import testing.RealTime;

/** Runs the commands of chapter 7's walk-through in one shell, and compares their output with the page's. */
@RealTime
@DisabledOnOs(OS.WINDOWS)
@FullRun
class WalkThroughTest {
    private static final Pattern LISTING = Pattern.compile(
            "^\\[source\\.walk-through,console]\n----\n(.*?)^----$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern PORT = Pattern.compile("\\b(808[0-2]|794[6-8]|909[2-4])\\b");
    private static final String PROMPT = "$ ";
    private static final String SEPARATOR = "--- end of command ---";

    @TempDir
    Path folder;

    private record Step(String command, String output) {}

    @Test
    void everyCommandPrintsWhatThePageShows() throws IOException, InterruptedException {
        List<Step> expected = steps(withFreePorts(Files.readString(Path.of("challenges/7.adoc"))));
        assertTrue(expected.stream().anyMatch(step -> step.command().startsWith("kill -9")), expected::toString);

        List<String> outputs = run(expected);
        String errors = Files.readString(folder.resolve("stderr"));
        assertEquals(expected.size(), outputs.size(), outputs + "\n" + errors);
        for (int i = 0; i < expected.size(); i++) {
            assertEquals(
                    expected.get(i).output(), outputs.get(i), expected.get(i).command() + "\n" + errors);
        }
    }

    /** The page's own ports may belong to another program on this machine. */
    private static String withFreePorts(String page) {
        var taken = new ArrayList<Ports>();
        Map<String, String> replacements = new HashMap<>();
        for (int broker = 0; broker < 3; broker++) {
            Ports ports = Ports.free(taken);
            taken.add(ports);
            replacements.put(String.valueOf(8080 + broker), String.valueOf(ports.http()));
            replacements.put(String.valueOf(7946 + broker), String.valueOf(ports.cluster()));
            replacements.put(String.valueOf(9092 + broker), String.valueOf(ports.kafka()));
        }
        return PORT.matcher(page).replaceAll(port -> replacements.get(port.group()));
    }

    /** A command begins with a prompt, and continues on the next line after a backslash. The rest is its output. */
    private static List<Step> steps(String page) {
        var steps = new ArrayList<Step>();
        for (var listing : LISTING.matcher(page).results().toList()) {
            for (String line : listing.group(1).replace("\\\n", "").lines().toList()) {
                if (line.startsWith(PROMPT)) {
                    steps.add(new Step(line.substring(PROMPT.length()), ""));
                } else {
                    Step last = steps.removeLast();
                    steps.add(new Step(last.command(), (last.output() + "\n" + line).strip()));
                }
            }
        }
        return steps;
    }

    /** Returns each command's output, without the lines that brokers in the background print when they are ready. */
    private List<String> run(List<Step> steps) throws IOException, InterruptedException {
        BrokerProgram.build();
        Path launcher = folder.resolve("jbang");
        Files.createSymbolicLink(launcher, Path.of("jbang").toAbsolutePath());
        var script = new StringBuilder("set -e\n");
        steps.forEach(step -> script.append(step.command() + "\necho " + SEPARATOR + "\n"));
        var shell = new ProcessBuilder("bash", "-c", script.toString())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("stdout").toFile())
                .redirectError(folder.resolve("stderr").toFile());
        shell.environment().put("no_proxy", "*");
        Process process = Children.start(shell);
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), "the walk-through hangs");
        } finally {
            Children.kill(List.of(process));
            Files.delete(launcher);
        }
        String output = Files.readString(folder.resolve("stdout")).replaceAll("n\\d is ready at \\S+\n", "");
        List<String> parts = List.of(output.split(SEPARATOR + "\n", -1));
        return parts.subList(0, parts.size() - 1).stream().map(String::strip).toList();
    }
}
