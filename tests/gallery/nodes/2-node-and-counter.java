///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN UniqueIdsNode

/** Right, as long as no node loses its memory: node and counter, and something between them. */
final class UniqueIdsNode extends TextIdNode {
    private long counter;

    UniqueIdsNode() {
        on(Generate.class, m -> new GenerateOk(id() + "-" + ++counter));
    }
}
