package sim.engine;

import node.Message;

/**
 * The rule that a node sends only in its own name. The network goes by a message's {@code src}, so one in a client's name
 * would cross every partition, and would not count as a server's.
 *
 * <p>The rule always holds for a simulated node. Maelstrom does not have it, so a process is held to it only in a JVM that
 * has the {@link #OPTION}.
 */
public final class OwnName {
    private static final String PROPERTY = "bench.processesKeepTheirNames";

    /** The option for a JVM that judges exercises. */
    public static final String OPTION = "-D" + PROPERTY + "=true";

    private OwnName() {}

    public static boolean holdsForProcesses() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Returns what the node has done, to follow its id in a sentence. */
    public static String brokenBy(Message message) {
        return "sent a message as " + message.src() + ", but may use only its own id";
    }
}
