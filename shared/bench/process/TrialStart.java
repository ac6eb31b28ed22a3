package bench.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that a second JVM can start, before a node runs in one and gets the blame. The judge's own JVM may have taken
 * the last of the memory, or a port that the user's options name.
 */
public final class TrialStart {
    /** The JVM did not start. The message says why, and what to check. */
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Failure(String reason) {
            super("the judge cannot start a JVM for the node: " + reason + "\n"
                    + "Check JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS and _JAVA_OPTIONS, and the limits on memory and"
                    + " processes (ulimit -a).");
        }
    }

    private TrialStart() {}

    /**
     * Starts a JVM with these arguments, but does not run its main method.
     *
     * @throws Failure if it does not start
     */
    public static void require(List<String> javaArguments) {
        var command = new ArrayList<>(List.of(Children.java().toString(), "--dry-run"));
        command.addAll(javaArguments);
        try {
            run(command);
        } catch (IOException e) {
            throw new Failure(e.getMessage());
        }
    }

    private static void run(List<String> command) throws IOException {
        Children.Finished java = Children.run(new ProcessBuilder(command).redirectErrorStream(true));
        if (java.exitCode() != 0 && !Children.areEnding()) {
            throw new Failure(java.output()
                    .lines()
                    .filter(TrialStart::isReason)
                    .findFirst()
                    .orElse("it exited with code " + java.exitCode()));
        }
    }

    private static boolean isReason(String line) {
        return !line.matches("#*|.*Picked up .*|Error occurred during init.*");
    }
}
