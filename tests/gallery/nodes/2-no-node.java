///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN UniqueIdsNode

// run: 2 --time-limit 5 --rate 100
// caught for: duplicated
// told: "\d+-\d+" was returned to client c\d+ at .* and to client c\d+ at
// seeds: 5
// look-alike: challenges/2.java

/** Time and a counter, but not the node: two nodes that are asked in the same millisecond give one id. */
final class UniqueIdsNode extends TextIdNode {
    private long lastMillis;
    private int counter;

    UniqueIdsNode() {
        on(Generate.class, m -> {
            long millis = now().toEpochMilli();
            counter = millis == lastMillis ? counter + 1 : 0;
            lastMillis = millis;
            return new GenerateOk(millis + "-" + counter);
        });
    }
}
