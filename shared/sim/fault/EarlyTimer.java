package sim.fault;

import java.util.List;
import java.util.Optional;

/**
 * A node's next timer of this name fires now, if it has one. This clock fault is never drawn at random.
 *
 * <p>{@link Effect} is sealed, and a further subtype would break users' exhaustive switches. So the timer counts as the
 * sender of a message to its node, whose fate is to arrive without delay.
 */
public record EarlyTimer(String node, String timer) {
    private static final String SENDER_PREFIX = "timer ";

    public static Optional<EarlyTimer> of(Effect effect) {
        if (effect instanceof Effect.Fate fate && fate.src().startsWith(SENDER_PREFIX)) {
            return Optional.of(new EarlyTimer(fate.dest(), fate.src().substring(SENDER_PREFIX.length())));
        }
        return Optional.empty();
    }

    public Effect effect() {
        return new Effect.Fate(SENDER_PREFIX + timer, node, List.of(0L));
    }
}
