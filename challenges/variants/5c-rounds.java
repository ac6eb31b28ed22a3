///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../5c.java
//MAIN RoundsNode

// idea: One sequence, with requests that share a round
// source: 5c.java with one step taken out
// passes: 5c --time-limit 5

/** After a refusal, a node always tries the very next slot. A rival that is closer to the store can win them all. */
final class RoundsNode extends LogNode {
    @Override
    long chooseSlot(int skip) {
        return super.chooseSlot(0);
    }

    @Override
    void main() {
        serve();
    }
}
