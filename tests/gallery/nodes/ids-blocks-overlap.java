///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/NumericIdNode.java
//MAIN UniqueIdsNode

import kv.Tso;

/** Ids from blocks of ten that lin-tso numbers. A node never goes back, and gives out eleven of each. */
final class UniqueIdsNode extends NumericIdNode {
    private static final long SIZE = 10;
    private final Tso tso = new Tso(this);
    private long next = 1;
    private long last;

    UniqueIdsNode() {
        on(Generate.class, m -> {
            if (next > last) {
                long block = retry(tso::next);
                next = Math.max(next, (block + 1) * SIZE);
                last = next + SIZE;
            }
            return new GenerateOk(next++);
        });
    }
}
