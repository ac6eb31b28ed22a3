///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//MAIN EchoNode

// run: 1
// caught for: unanswered
// seeds: 10
// look-alike: challenges/1.java

import java.util.HashSet;
import java.util.Set;
import node.Request;

/** Repeated messages are told by what they say, and waited for in vain: two clients may well say the same. */
final class EchoNode extends GalleryNode {
    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String echo) {}

    private final Set<String> seen = new HashSet<>();

    EchoNode() {
        on(
                Echo.class,
                m -> seen.add(m.echo())
                        ? new EchoOk(m.echo())
                        : this.<EchoOk>promise().get());
    }
}
