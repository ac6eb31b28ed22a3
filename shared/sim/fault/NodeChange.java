package sim.fault;

import java.util.Locale;

/** An operator adds a node, retires one, or wipes a node's disk. A change takes no time, and is never drawn at random. */
public record NodeChange(Kind kind, String node) implements Effect {
    public enum Kind {
        /** The node starts for the first time. */
        ADD,
        /** The node crashes, and never restarts. */
        RETIRE,
        /** The node crashes and loses its files. It restarts unless a fault keeps it down. */
        WIPE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public boolean crashes(String id) {
        return kind != Kind.ADD && node.equals(id);
    }

    public String description() {
        return switch (kind) {
            case ADD -> node + " is added";
            case RETIRE -> node + " is retired";
            case WIPE -> node + "'s disk is wiped";
        };
    }
}
