import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Condition;
import node.Node;

/** Rounds as chapter 5c builds them. The solution's also limit a round's size, and pass a failure on to its callers. */
final class PlainRounds implements Appender {
    private static final Duration LINGER = Duration.ofMillis(3);

    private static final class Round {
        final List<Write> writes = new ArrayList<>();
        boolean isDone;
    }

    private final Node node;
    private final Appender sequence;
    private final Condition roundEnded;

    /** The round that a request can still join, or null. */
    private Round open;

    PlainRounds(Node node, Appender sequence) {
        this.node = node;
        this.sequence = sequence;
        roundEnded = new Condition(node);
    }

    // tag::rounds[]
    @Override
    public void append(List<Write> writes) {
        if (open == null) {
            open = new Round();
            node.after(LINGER, this::runRound);
        }
        Round round = open;
        round.writes.addAll(writes);
        roundEnded.await(() -> round.isDone); // Waits for runRound to signal.
    }

    private void runRound() {
        Round round = open;
        open = null; // A later request opens a new round.
        sequence.append(round.writes);
        round.isDone = true;
        roundEnded.signalAll();
    }
    // end::rounds[]
}
