///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN UniqueIdsNode

// run: 2 --time-limit 5 --rate 100
// caught for: not deterministic
// seeds: 1
// look-alike: challenges/2.java

/** The IDs are unique, but they contain an identity hash code, which no seed controls. No run can be replayed. */
final class UniqueIdsNode extends TextIdNode {
    private final int incarnation = System.identityHashCode(this);
    private long counter;

    UniqueIdsNode() {
        on(Generate.class, request -> new GenerateOk(id() + "-" + incarnation + "-" + counter++));
    }
}
