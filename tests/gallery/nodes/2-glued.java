///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN UniqueIdsNode

// run: 2 --time-limit 5 --rate 400 --node-count 12
// caught for: duplicated
// told: "n1\d+" was returned
// seeds: 5
// look-alike: tests/gallery/nodes/2-node-and-counter.java

/** Node and counter with nothing between them: the 11th of n1 and the 1st of n11 are both n111. Three nodes do not show it. */
final class UniqueIdsNode extends TextIdNode {
    private long counter;

    UniqueIdsNode() {
        on(Generate.class, m -> new GenerateOk(id() + ++counter));
    }
}
