package bench.checker;

import bench.checker.linearizable.Call;
import bench.checker.linearizable.Model;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tries all orders of a few calls, and leaves out nothing. */
public final class EveryOrder<S, A> {
    private final Model<S, A> model;
    private final List<Call<A>> calls;

    public EveryOrder(Model<S, A> model, List<Call<A>> calls) {
        this.model = model;
        this.calls = calls;
    }

    /** The first call to end, of those with which what has ended so far cannot be put in order; -1 where all can. */
    public int misfit() {
        int misfit = -1;
        for (int i = 0; i < calls.size(); i++) {
            boolean isEarlier =
                    misfit < 0 || calls.get(i).end() < calls.get(misfit).end();
            if (!calls.get(i).isUnknown()
                    && isEarlier
                    && statesAt(calls.get(i).end() + 1).isEmpty()) misfit = i;
        }
        return misfit;
    }

    /** The states in which the object can be just before {@code time}, when all that ended before has happened. */
    public Set<S> statesAt(int time) {
        var states = new LinkedHashSet<S>();
        extend(time, 0, model.initial(), states);
        return states;
    }

    /** @param placed a bit for each call */
    private void extend(int time, int placed, S state, Set<S> states) {
        int soonest = Integer.MAX_VALUE; // end of those to be placed
        for (int i = 0; i < calls.size(); i++)
            if ((placed & 1 << i) == 0) soonest = Math.min(soonest, calls.get(i).end());
        if (soonest >= time) states.add(state);
        for (int i = 0; i < calls.size(); i++) {
            var call = calls.get(i);
            if ((placed & 1 << i) != 0 || call.start() >= time || call.start() > soonest) continue;
            int more = placed | 1 << i;
            model.step(state, call.operation()).ifPresent(after -> extend(time, more, after, states));
        }
    }
}
