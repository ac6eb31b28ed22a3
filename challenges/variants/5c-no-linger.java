///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-silent.java
//MAIN NoLingerNode

// idea: Shared slots, cached; one store call per request
// source: 5c-silent.java with one step taken out
// passes: 5c --time-limit 5

/** A round starts at once, so nearly every request has a round of its own. */
class NoLingerNode extends SilentNode {
    @Override
    void scheduleRound() {
        go(this::runRound);
    }

    @Override
    void main() {
        serve();
    }
}
