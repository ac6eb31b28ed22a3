//SOURCES SeenValuesNode.java

import node.Notice;
import tools.jackson.databind.JsonNode;

/** Stores each value that a peer delivers, without an acknowledgement. A subclass does the sending. */
abstract class ReceivingNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Notice {}

    ReceivingNode() {
        on(Deliver.class, notice -> {
            seen.add(notice.message());
        });
    }
}
