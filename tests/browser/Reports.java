package browser;

import bench.process.Children;
import bench.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes HTML reports by running {@code ./jbang check}. */
final class Reports {
    /** A run with more than 100,000 messages. */
    static final List<String> LARGE_RUN =
            List.of("3b", "--node-count=25", "--rate=400", "--time-limit=20", "--latency=100", "--seed=1");

    private Reports() {}

    /** Writes {@code build/reports/NAME.html}, and returns its path. */
    static Path make(Path root, String name, List<String> arguments) throws IOException, InterruptedException {
        Path page = Files.createDirectories(root.resolve("build/reports")).resolve(name + ".html");
        Files.deleteIfExists(page);
        var command = new ArrayList<>(List.of("check", "--report=" + page));
        command.addAll(arguments);
        int exitCode = Children.run(new Launcher(root).builder(command).directory(root.toFile()))
                .exitCode();
        if (Files.notExists(page)) {
            throw new IOException(String.join(" ", command) + " wrote no report, and exited with code " + exitCode);
        }
        return page;
    }
}
