///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN UniqueIdsNode

import kv.Kv;

/** The last digit is counted first, and the others after that: who comes in between has the new last digit and the old others. */
final class UniqueIdsNode extends TextIdNode {
    private static final int BASE = 2;

    private final Kv<Integer> digits = new Kv<>(this, Kv.LIN, Integer.class);

    UniqueIdsNode() {
        on(Generate.class, m -> {
            int low = next("low") % BASE;
            int high = low == 0 ? next("high") : digits.read("high").orElse(0);
            return new GenerateOk(high + "/" + low);
        });
    }

    /** The number after the one that is there, which nobody else gets. */
    private int next(String name) {
        while (true) {
            int last = digits.read(name).orElse(0); // blamed
            if (digits.casOrCreate(name, last, last + 1)) return last + 1;
        }
    }
}
