//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES ReadThroughNode.java
//MAIN MissCachingNode

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Also caches that a slot is free. Its own sends invalidate that, but another node's do not. */
final class MissCachingNode extends ReadThroughNode {
    private final Map<String, Optional<JsonNode>> cache = new HashMap<>();

    @Override
    Optional<JsonNode> readThrough(String slot) {
        if (!cache.containsKey(slot)) {
            cache.put(slot, fetch(slot));
        }
        return cache.get(slot);
    }

    @Override
    boolean tryClaim(String slot, JsonNode msg) {
        boolean isClaimed = super.tryClaim(slot, msg);
        cache.remove(slot);
        return isClaimed;
    }

    void main() {
        serve();
    }
}
