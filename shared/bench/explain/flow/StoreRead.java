package bench.explain.flow;

import bench.explain.graph.TracedMessage;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A read that a key-value service served.
 *
 * @param time the event at which the service received it
 * @param returned a missing node if the service replied that the key does not exist
 * @param latest the last write to the key before {@code time}
 */
record StoreRead(int time, TracedMessage request, Cell cell, JsonNode returned, Optional<Write> latest) {
    boolean isStale() {
        return latest.isPresent() && !latest.get().after().equals(returned);
    }
}
