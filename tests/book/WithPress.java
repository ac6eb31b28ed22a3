package book;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import site.Press;

/** Tests that share a press, since to make one takes seconds. */
@ResourceLock("press")
abstract class WithPress {
    static final Path ROOT = Path.of("");

    /** Starts only when a test needs it. */
    private static final class Shared {
        static final Press PRESS = new Press();
    }

    final Press press = Shared.PRESS;

    @TempDir
    Path folder;
}
