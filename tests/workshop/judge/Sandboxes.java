package workshop.judge;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import bench.support.UserError;
import java.util.List;
import java.util.Optional;

/** Lets tests grade on a machine without bubblewrap. */
public final class Sandboxes {
    private static final Optional<String> OBSTACLE = tryToStart();

    private Sandboxes() {}

    private static Optional<String> tryToStart() {
        try {
            Isolation.SANDBOX.requireStartable();
            return Optional.empty();
        } catch (UserError e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Skips a test where the sandbox cannot start. The full run fails instead, because nothing else would test it. */
    public static void require() {
        if (OBSTACLE.isEmpty()) {
            return;
        }
        if ("1".equals(System.getenv("FULL_RUN"))) {
            fail("The full run must test the sandbox. " + OBSTACLE.get());
        }
        abort(OBSTACLE.get());
    }

    /** Returns the start of a command line that grades, in the sandbox if there is one. */
    public static List<String> verify() {
        return OBSTACLE.isEmpty() ? List.of("progress", "--verify") : List.of("progress", "--verify", "--no-sandbox");
    }
}
