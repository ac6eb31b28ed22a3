package bench.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Kills the judge's children if the judge itself is killed, on a system that has no shell to do so.
 *
 * <p>It runs in a JVM of its own. Whenever the children change, the judge sends it their process IDs in one line. Its
 * input ends when the judge does.
 */
final class OrphanKiller {
    private static final Pattern PROCESS_ID = Pattern.compile("\\d+");

    private OrphanKiller() {}

    static void main() throws IOException {
        var judge = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        List<ProcessHandle> children = List.of();
        for (String line = judge.readLine(); line != null; line = judge.readLine()) {
            children = processesIn(line);
        }
        children.forEach(OrphanKiller::killWithDescendants);
    }

    /** The system may reuse an ID after its process has exited. A handle that is taken now is safe from that. */
    private static List<ProcessHandle> processesIn(String line) {
        return PROCESS_ID
                .matcher(line)
                .results()
                .flatMap(id -> ProcessHandle.of(Long.parseLong(id.group())).stream())
                .toList();
    }

    private static void killWithDescendants(ProcessHandle process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
