///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredRegistersNode.java
//MAIN RegisterNode

// run: -w lin-kv --node-count 3 --concurrency 2n --rate 30 --time-limit 10
// caught for: false error
// told: was rejected because the key has a different value
// seeds: 5
// look-alike: tests/gallery/nodes/lin-kv-proxy.java

import java.util.HashMap;
import java.util.Map;

/**
 * A compare-and-set that does not fit what the node last saw is refused without asking the store. By then another node may have
 * written just the value that was expected.
 */
final class RegisterNode extends StoredRegistersNode {
    private final Map<Long, Long> seen = new HashMap<>();

    @Override
    Long read(long key) {
        long value = super.read(key);
        seen.put(key, value); // blamed
        return value;
    }

    @Override
    boolean cas(long key, long from, long to) {
        if (seen.containsKey(key) && seen.get(key) != from) return false;
        return super.cas(key, from, to);
    }
}
