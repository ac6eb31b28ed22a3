///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/NumericIdNode.java
//MAIN UniqueIdsNode

// run: 2 --time-limit 20 --rate 50
// caught for: unavailable
// seeds: 5
// look-alike: challenges/2.java

import node.Request;

/** One node gives all ids, so that none is given twice; but who is cut off from it gets none. */
final class UniqueIdsNode extends NumericIdNode {
    record Next() implements Request<NextOk> {}

    record NextOk(long id) {}

    private long last;

    UniqueIdsNode() {
        on(
                Generate.class,
                m -> new GenerateOk(rpc(nodes().getFirst(), new Next()).id())); // blamed
        on(Next.class, m -> new NextOk(++last));
    }
}
