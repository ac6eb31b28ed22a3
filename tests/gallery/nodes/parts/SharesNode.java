//SOURCES GalleryNode.java
//SOURCES ../messages/CounterMessages.java

import java.util.HashMap;
import java.util.Map;

/** Serves reads from the sum of each node's share of a counter. A subclass updates the shares. */
abstract class SharesNode extends GalleryNode implements CounterMessages {
    final Map<String, Long> shares = new HashMap<>();

    SharesNode() {
        on(Read.class, _ -> new ReadOk(shares.values().stream().reduce(0L, Long::sum)));
    }
}
