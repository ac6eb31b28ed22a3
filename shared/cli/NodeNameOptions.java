package cli;

import bench.report.Excerpt;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import sim.engine.Envelope;
import sim.service.Services;
import text.Utf8;

/** Jepsen's three ways to name the nodes. They add up, and {@code --node-count} overrides them all. */
final class NodeNameOptions {
    /** A name is also the name of the node's log file. */
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,99}");

    private static final int MAX_NODES = 1_000;
    private static final int MAX_FILE_BYTES = 128 * MAX_NODES;

    @Option(
            names = "--nodes",
            paramLabel = "NAMES",
            split = ",",
            description = "With processes: the nodes' names, such as n1,n2,n3. --node-count overrides them.")
    private List<String> listed = List.of();

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            description = "With processes: the name of one more node. May be repeated.")
    private List<String> single = List.of();

    @Option(names = "--nodes-file", paramLabel = "FILE", description = "With processes: a file with one name per line.")
    private Path file;

    /**
     * Returns the names in Jepsen's order, or an empty list if there are none.
     *
     * @throws UserError if a node cannot have one of them
     */
    List<String> names() {
        var all = new ArrayList<>(file == null ? List.of() : readFile());
        all.addAll(listed);
        all.addAll(single);
        List<String> names = all.stream().map(String::strip).toList();
        if (names.size() > MAX_NODES) {
            throw new UserError(names.size() + " nodes are named; the limit is " + MAX_NODES);
        }
        var seen = new HashSet<String>();
        for (String name : names) {
            requireUsable(name);
            boolean isNew = seen.add(name.toLowerCase(Locale.ROOT));
            if (!isNew) {
                throw new UserError("two nodes are named " + name + ". Give each node its own name.");
            }
        }
        return names;
    }

    private List<String> readFile() {
        if (!Files.isRegularFile(file)) {
            throw new UserError("--nodes-file " + file + " is not a file");
        }
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw new UserError("--nodes-file " + file + " is too large for a list of " + MAX_NODES + " names");
            }
            String text = Utf8.read(file);
            if (text.isBlank()) {
                throw new UserError("--nodes-file " + file + " is empty. Write one name per line.");
            }
            return text.lines().filter(line -> !line.isBlank()).toList();
        } catch (Utf8.OtherEncodingException e) {
            throw new UserError("--nodes-file " + e.getMessage());
        } catch (IOException e) {
            throw new UserError("--nodes-file " + file + " cannot be read: " + UserError.reason(e));
        }
    }

    private static void requireUsable(String name) {
        String problem = "a node cannot be named \"" + Excerpt.line(name) + "\": ";
        if (!NAME.matcher(name).matches()) {
            throw new UserError(problem + "use up to 100 letters, digits, dots and hyphens, as in n1");
        }
        if (Envelope.isClient(name)) {
            throw new UserError(problem + "names that start with c belong to clients");
        }
        if (Services.IDS.contains(name)) {
            throw new UserError(problem + "that is the name of a service");
        }
    }
}
