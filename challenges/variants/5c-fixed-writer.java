///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-rounds.java
//SOURCES ../log/Rounds.java
//MAIN FixedWriterNode

// idea: Rounds, handed over to n0, which is never replaced
// source: 5c-rounds.java with one step added
// passes: 5c --time-limit 5

import java.util.*;
import node.*;

/** Only n0 claims slots. The other nodes hand their rounds over to it, and wait for as long as it is down. */
final class FixedWriterNode extends RoundsNode {
    /** Enough for a node that keeps up. One that is further behind reads the store, which spares the writer. */
    private static final int MAX_REPLY_BYTES = 100_000;

    private final Rounds ownRounds = Rounds.oneAtATime(this, sequence);
    private final Appender rounds = new PlainRounds(this, this::appendAtWriter);

    FixedWriterNode() {
        on(HandOver.class, this::appendForPeer);
    }

    @Override
    Appender appender() {
        return rounds;
    }

    private void appendAtWriter(List<Write> writes) {
        String writer = nodes().getFirst();
        if (writer.equals(id())) {
            ownRounds.append(writes);
        } else {
            handOver(writer, writes);
        }
    }

    // tag::handOver[]
    record HandOver(List<Write> writes, long nextSlot) implements Request<HandOverOk> {}

    record HandOverOk(List<Claim> missed, long writersNextSlot) {}

    /** Runs on the peer. */
    private void handOver(String writer, List<Write> writes) {
        var request = new HandOver(writes, sequence.nextSlot());
        HandOverOk reply = retry(() -> rpc(writer, request));
        sequence.learn(request.nextSlot(), reply.missed());
        if (sequence.nextSlot() < reply.writersNextSlot()) {
            sequence.catchUp();
        }
    }

    /** Runs on the writer. */
    private HandOverOk appendForPeer(HandOver request) {
        ownRounds.append(request.writes());
        List<Claim> missed = cache.cachedFrom(request.nextSlot(), MAX_REPLY_BYTES);
        return new HandOverOk(missed, sequence.nextSlot());
    }
    // end::handOver[]

    @Override
    void main() {
        serve();
    }
}
