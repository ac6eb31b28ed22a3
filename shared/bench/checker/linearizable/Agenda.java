package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Chooses the interval in which a search continues. The choice affects only the speed. Three strategies share the
 * effort, because each is exponentially slower than another on some histories:
 *
 * <ul>
 *   <li><i>Depth first</i> takes the latest interval, and finds an order without listing all the others.
 *   <li>A <i>backjump</i> goes back a random distance and dives from there. It corrects an early mistake without first
 *       trying every combination of the timeouts after it.
 *   <li><i>Breadth first</i> takes the earliest interval. It wastes no work on configurations that turn out to be
 *       dominated, so it is the quickest to show that no order exists.
 * </ul>
 */
final class Agenda {
    private enum Strategy {
        DEPTH_FIRST,
        BACKJUMP,
        BREADTH_FIRST
    }

    /** The effort of one turn. */
    private static final int TURN = 1_000;

    private static final List<Strategy> FEW_STATES = turns(2, 1, 15);
    private static final List<Strategy> MANY_STATES = turns(4, 3, 1);

    private final List<Strategy> turns;
    private final BitSet open = new BitSet();
    private final SplittableRandom random = new SplittableRandom(0);
    private int earliest;
    private int furthest;
    private int current;
    private int lastOpened;
    private long effortAtLastProgress;
    private boolean hasProgressed;

    Agenda(boolean hasFewStates) {
        turns = hasFewStates ? FEW_STATES : MANY_STATES;
    }

    private static List<Strategy> turns(int depthFirst, int backjump, int breadthFirst) {
        List<Strategy> turns = new ArrayList<>(Collections.nCopies(depthFirst, Strategy.DEPTH_FIRST));
        turns.addAll(Collections.nCopies(backjump, Strategy.BACKJUMP));
        turns.addAll(Collections.nCopies(breadthFirst, Strategy.BREADTH_FIRST));
        return turns;
    }

    /** Notes that an interval has moves to try. */
    void open(int interval) {
        open.set(interval);
        lastOpened = Math.max(lastOpened, interval);
        if (interval > furthest) {
            furthest = interval;
            hasProgressed = true;
        }
    }

    void close(int interval) {
        open.clear(interval);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Returns the earliest open interval. The search never returns to those before it. */
    int earliest() {
        earliest = open.nextSetBit(earliest);
        return earliest;
    }

    /** Returns the latest open interval before this one. */
    int before(int interval) {
        return open.previousSetBit(interval - 1);
    }

    /** Returns an open interval. The turns start again whenever the search gets further, so an easy one only dives. */
    int next(long effort) {
        if (hasProgressed) {
            effortAtLastProgress = effort;
            hasProgressed = false;
        }
        int turn = (int) ((effort - effortAtLastProgress) / TURN % turns.size());
        current = switch (turns.get(turn)) {
            case DEPTH_FIRST -> open.length() - 1;
            case BACKJUMP -> lastOpened > current ? lastOpened : backjump();
            case BREADTH_FIRST -> earliest();
        };
        lastOpened = current;
        return current;
    }

    /** Draws the distance on a logarithmic scale. */
    private int backjump() {
        int span = open.length() - earliest();
        int scales = Integer.SIZE - Integer.numberOfLeadingZeros(span);
        int distance = random.nextInt(Math.min(span, 2 << random.nextInt(scales)));
        return open.nextSetBit(open.length() - 1 - distance);
    }
}
