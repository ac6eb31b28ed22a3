///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../5c.java
//MAIN NoPrefetchNode

// idea: The solution without prefetching
// source: 5c.java with one step taken out
// passes: 5c --time-limit 5

/** A node loads a page only when a consumer asks for it. */
class NoPrefetchNode extends LogNode {
    @Override
    void prefetch(String key, long from) {}

    @Override
    void main() {
        serve();
    }
}
