package hostile;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.process.Children;
import bench.run.Stage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import testing.CommandResult;
import testing.Jvm;

/** A real process also reads the malformed lines that never reach a simulated node, and must not keep them. */
@Tag("long")
class HostileProcessTest {
    private static final Stage STAGE = Stage.find("6c").orElseThrow();
    private static final int LINES = Math.max(10_000, HostileTest.LINES);

    /** For the classes that a node loads when it first meets a kind of mistake. */
    private static final long LEEWAY_BYTES = 1_000_000;

    /** A row of a class histogram, with the bytes as its group. A filler is free space. */
    private static final Pattern HISTOGRAM_ROW = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) (?!.*Filler)");

    private Process node;

    @BeforeEach
    void startNode() throws IOException {
        var command = List.of(
                Children.java().toString(),
                Jvm.QUICK_START,
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Siege.file(STAGE).toString());
        node = Children.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
    }

    @AfterEach
    void killNode() {
        Children.kill(List.of(node));
    }

    @Test
    void aProcessKeepsItsDataAndDoesNotGrow() throws Exception {
        Path file = Siege.file(STAGE);
        var hostile = HostileLines.of(file, Siege.none(STAGE, file).messages());
        requestAfter(hostile, 0, "'type':'init','node_id':'n0','node_ids':['n0']");
        requestAfter(hostile, LINES / 5, "'type':'txn','txn':[['w',1,701]]");
        long before = liveBytes();

        String reply = requestAfter(hostile, LINES, "'type':'txn','txn':[['r',1,null]]");

        assertContains(reply, "[[\"r\",1,701]]");
        long after = liveBytes();
        assertTrue(before > 0 && after - before < LEEWAY_BYTES, "the heap went from " + before + " to " + after);
    }

    /** Sends {@code count} hostile lines and then a request, and returns the reply to that. */
    private String requestAfter(HostileLines hostile, int count, String fields) throws Exception {
        // The node also replies to hostile lines, and would block on a full pipe.
        var reply = new FutureTask<>(() -> node.inputReader(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains("\"dest\":\"c4711\""))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the node exited")));
        Thread.ofPlatform().daemon().start(reply);

        OutputStream stdin = node.getOutputStream();
        for (int i = 0; i < count; i++) {
            stdin.write(hostile.next("n0"));
            stdin.write('\n');
        }
        String request = "{'src':'c4711','dest':'n0','body':{'msg_id':" + count + "," + fields + "}}\n";
        stdin.write(request.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        stdin.flush();
        return reply.get();
    }

    private long liveBytes() throws IOException {
        String jcmd = Children.java().resolveSibling("jcmd").toString();
        String histogram = CommandResult.of(List.of(jcmd, String.valueOf(node.pid()), "GC.class_histogram"))
                .assertSucceedsWith("Total");
        return HISTOGRAM_ROW
                .matcher(histogram)
                .results()
                .mapToLong(row -> Long.parseLong(row.group(1)))
                .sum();
    }
}
