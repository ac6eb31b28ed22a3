///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../log/LogServer.java
//SOURCES ../log/Sequence.java
//SOURCES parts/PlainSequence.java
//SOURCES parts/PlainRounds.java
//MAIN RoundsNode

// idea: One sequence, with requests that share a round
// source: 5c-one-sequence.java with one step added
// passes: 5c --time-limit 5

/** Requests that arrive within a few milliseconds share one claim, or one catch-up if none of them writes. */
class RoundsNode extends LogServer {
    final Sequence sequence = new PlainSequence(this, cache, logs::apply);
    private final Appender rounds = new PlainRounds(this, sequence);

    @Override
    Appender appender() {
        return rounds;
    }

    void main() {
        serve();
    }
}
