///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-no-linger.java
//MAIN UncachedNode

// idea: Shared slots; every message is read from the store
// source: 5c-no-linger.java with one step taken out
// passes: 5c --time-limit 5

import java.util.Optional;

/** Every read goes to the store, even for a slot that this node has seen before. */
final class UncachedNode extends NoLingerNode {
    @Override
    Optional<Claim> read(long slot) {
        return fetch(slot);
    }

    @Override
    void main() {
        serve();
    }
}
