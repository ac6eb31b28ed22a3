//SOURCES SeenValuesNode.java

import node.Request;
import tools.jackson.databind.JsonNode;

/** Stores and acknowledges each value that a peer delivers. A subclass does the sending. */
abstract class AcknowledgingNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    AcknowledgingNode() {
        on(Deliver.class, request -> {
            seen.add(request.message());
            return new DeliverOk();
        });
    }
}
