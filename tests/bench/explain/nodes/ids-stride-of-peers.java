///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/NumericIdNode.java
//MAIN IdNode

/** Each node takes every n-th number, but n leaves out the node itself. */
final class IdNode extends NumericIdNode {
    private long count;

    IdNode() {
        on(Generate.class, _ -> generate());
    }

    private GenerateOk generate() {
        long id = nodes().indexOf(id()) + count * peers().size();
        count++;
        return new GenerateOk(id);
    }
}
