///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../log/LogServer.java
//SOURCES ../log/Sequence.java
//SOURCES parts/PlainSequence.java
//SOURCES parts/PlainRounds.java
//MAIN AnnouncingNode

// idea: Rounds, with announced slots instead of a writer
// source: 5c-rounds.java with one step added
// passes: 5c --time-limit 5

import java.time.*;
import java.util.*;
import kv.*;
import node.*;

/** A node sends each slot that it wins to its peers, which then need neither a read nor a refusal to learn of it. */
final class AnnouncingNode extends LogServer {
    record Claimed(long slot, Claim claim) implements Notice {}

    private final Sequence sequence = new PlainSequence(this, cache, logs::apply);
    private final Appender rounds = new PlainRounds(this, this::appendAndAnnounce);

    AnnouncingNode() {
        on(Claimed.class, notice -> sequence.learn(notice.slot(), List.of(notice.claim())));
    }

    private void appendAndAnnounce(List<Write> writes) {
        long first = sequence.nextSlot();
        sequence.append(writes);
        for (long slot = first; slot < sequence.nextSlot(); slot++) {
            var announcement = new Claimed(slot, cache.readTaken(slot));
            if (announcement.claim().writes().equals(writes)) {
                peers().forEach(peer -> send(peer, announcement));
            }
        }
    }

    @Override
    Appender appender() {
        return rounds;
    }

    void main() {
        serve();
    }
}
