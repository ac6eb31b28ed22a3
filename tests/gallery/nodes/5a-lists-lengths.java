///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnLogsNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// warned of: committed-offset-beyond-end
// seeds: 5

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asked what is committed the node tells how long each log is. That a log of 3 messages ends at offset 2 is easily overlooked.
 */
final class LogNode extends OwnLogsNode {
    @Override
    Map<String, Long> committedOffsets(List<String> keys) {
        var offsets = new HashMap<String, Long>();
        keys.forEach(key -> offsets.put(key, (long) logOf(key).size()));
        return offsets;
    }
}
