///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../5c.java
//MAIN SilentNode

// idea: Shared slots, cached, in rounds; no announcements
// source: 5c.java with one step taken out
// passes: 5c --time-limit 5

/** A node tells its peers nothing. They find its claims in the store, by a read or by a conflict. */
class SilentNode extends LogNode {
    @Override
    void announce(long slot, Claim claim) {}

    @Override
    void main() {
        serve();
    }
}
