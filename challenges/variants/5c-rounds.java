///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-announced.java
//MAIN RoundsNode

// idea: One sequence, with requests that share a round
// source: 5c-announced.java with one step added
// passes: 5c --time-limit 5

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Condition;

/** Requests that arrive within a few milliseconds share one claim, or one refresh if none of them writes. */
final class RoundsNode extends AnnouncingNode {
    private static final Duration LINGER = Duration.ofMillis(3);

    private static final class Round {
        final List<Send> sends = new ArrayList<>();
        final Map<String, Long> commits = new TreeMap<>();
        long slot;
        boolean isDone;
    }

    /** The round that requests can still join, or null. */
    private Round openRound;

    private final Condition roundDone = new Condition(this);

    @Override
    Position write(List<Send> sends, Map<String, Long> commits) {
        var round = joinRound();
        int index = round.sends.size();
        round.sends.addAll(sends);
        raise(round.commits, commits);
        roundDone.await(() -> round.isDone);
        return new Position(round.slot, index);
    }

    @Override
    void catchUp() {
        var round = joinRound();
        roundDone.await(() -> round.isDone);
    }

    private Round joinRound() {
        if (openRound == null) {
            openRound = new Round();
            after(LINGER, this::runRound);
        }
        return openRound;
    }

    private void runRound() {
        var round = openRound;
        openRound = null; // A request that arrives from now on needs a later call to the store.
        if (round.sends.isEmpty() && round.commits.isEmpty()) {
            super.catchUp();
        } else {
            round.slot = super.write(round.sends, round.commits).slot();
        }
        round.isDone = true;
        roundDone.signalAll();
    }

    @Override
    void main() {
        serve();
    }
}
