///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SnowflakeNode.java
//MAIN UniqueIdsNode

// run: 2 --rate 20000 --concurrency 20n --time-limit 0.3
// caught for: duplicated
// seeds: 5
// look-alike: tests/gallery/nodes/2-rollover-waits.java

/** When a millisecond's sequence is used up, the node waits for the next millisecond, but keeps the old time. */
final class UniqueIdsNode extends SnowflakeNode {
    @Override
    long rollOver(long millis) {
        awaitTimeAfter(millis);
        return millis;
    }
}
