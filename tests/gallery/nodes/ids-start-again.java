///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN IdNode

import java.time.Duration;

/** Counts anew every second. */
final class IdNode extends TextIdNode {
    private int count;

    IdNode() {
        on(Generate.class, m -> new GenerateOk(id() + "-" + count++));
        every(Duration.ofSeconds(1), () -> count = 0);
    }
}
