///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../log/LogServer.java
//SOURCES ../log/Sequence.java
//SOURCES parts/PlainSequence.java
//MAIN SequenceNode

// idea: One sequence of slots for all logs, cached
// source: 5c-prefetch.java, whose logs share their slots
// passes: 5c --time-limit 5

/** Each send and each commit claims a slot of its own. One read of a free slot shows that all logs are up to date. */
final class SequenceNode extends LogServer {
    private final Sequence sequence = new PlainSequence(this, cache, logs::apply);

    @Override
    Appender appender() {
        return sequence;
    }

    void main() {
        serve();
    }
}
