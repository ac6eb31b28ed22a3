package bench.support;

import bench.process.Children;
import bench.process.Platform;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Opens the user's browser with the system's own command, because the JDK's way needs a JDK with a desktop. */
public final class Browser {
    /** The command ends at once. One that takes longer has become the browser. */
    private static final long WAIT_SECONDS = 3;

    private Browser() {}

    /** Returns why no browser was opened, or nothing if one was. */
    public static Optional<String> open(String url) throws InterruptedException {
        List<String> command = Platform.current().inBrowser(url);
        try {
            Process opening = Children.startDetached(new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD));
            boolean hasFailed = opening.waitFor(WAIT_SECONDS, TimeUnit.SECONDS) && opening.exitValue() != 0;
            return hasFailed ? Optional.of(command.getFirst() + " found no browser") : Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot start a browser without " + command.getFirst());
        }
    }
}
