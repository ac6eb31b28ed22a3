///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SnowflakeNode.java
//MAIN UniqueIdsNode

/** Correct: when a millisecond's sequence is used up, the node waits for the next millisecond and uses that. */
final class UniqueIdsNode extends SnowflakeNode {
    @Override
    long rollOver(long millis) {
        awaitTimeAfter(millis);
        return now().toEpochMilli();
    }
}
