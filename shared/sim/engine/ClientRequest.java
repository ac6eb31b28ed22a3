package sim.engine;

/**
 * A request that a client has sent. Its times are on the engine's clock.
 *
 * @param repliedNanos equals {@code sentNanos} until the reply arrives
 */
public record ClientRequest(String type, String server, long sentNanos, long repliedNanos) {
    ClientRequest repliedAt(long nanos) {
        return new ClientRequest(type, server, sentNanos, nanos);
    }
}
