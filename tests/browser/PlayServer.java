package browser;

import bench.process.Children;
import bench.process.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A running {@code ./jbang play}, and the address of its page. */
record PlayServer(Process process, String url) implements AutoCloseable {
    static PlayServer start(Path root, String... arguments) {
        var command = new ArrayList<>(List.of("play", "--no-open"));
        command.addAll(List.of(arguments));
        try {
            Process started = Children.start(new Launcher(root).builder(command));
            String address = started.inputReader().readLine();
            if (address == null) {
                throw new IOException(String.join(" ", command) + " printed no address");
            }
            return new PlayServer(started, address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
        Children.kill(List.of(process));
    }
}
