package sim.load;

/**
 * An operation that a {@link LoadDriver} wants to start.
 *
 * @param number counts the operations of a load from 0
 * @param server the node to ask, which is up unless all are down
 * @param dueNanos the time on the engine's clock from which its wait counts
 */
public record Arrival(int number, String server, long dueNanos) {}
