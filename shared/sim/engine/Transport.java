package sim.engine;

import java.util.Optional;
import java.util.function.ObjLongConsumer;
import sim.service.Choice;

/** Decides when messages arrive: at random times, or in an order that a search chooses. */
public interface Transport {
    /**
     * Sends a message on its way.
     *
     * @param extraNanos the delay that faults add
     * @param mailbox takes the message later, together with the latency that it still has to wait there
     * @return false if the transport loses the message
     */
    boolean carry(Envelope envelope, long extraNanos, ObjLongConsumer<Envelope> mailbox);

    /** Makes the times of later messages those of a network that has been in use for long. */
    default void skipWarmUp() {}

    /** Returns what decides which old states a store shows, or nothing if they are random. */
    default Optional<Choice> choiceOf(String store) {
        return Optional.empty();
    }
}
