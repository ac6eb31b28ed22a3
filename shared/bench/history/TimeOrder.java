package bench.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Orders operations that have only their times to go by. Those that share an instant overlap. */
public final class TimeOrder {
    private TimeOrder() {}

    /** Each operation gets a process of its own, because at a shared instant it may overlap its client's next one. */
    public static <A> History<A> of(List<Operation<A>> operations) {
        List<Op<A>> events = new ArrayList<>();
        for (int process = 0; process < operations.size(); process++) {
            Operation<A> operation = operations.get(process);
            events.add(copy(operation.invocation(), 0, process));
            if (operation.completion() != null) {
                events.add(copy(operation.completion(), 0, process));
            }
        }
        events.sort(comparator());
        for (int index = 0; index < events.size(); index++) {
            events.set(index, copy(events.get(index), index, events.get(index).process()));
        }
        return new History<>(events);
    }

    public static <A> Comparator<Op<A>> comparator() {
        return Comparator.comparingLong(Op<A>::timeNanos).thenComparing(op -> op.type() != Op.Type.INVOKE);
    }

    private static <A> Op<A> copy(Op<A> op, int index, int process) {
        String client = op.clientId() == null ? Integer.toString(op.process()) : op.clientId();
        return new Op<>(index, op.timeNanos(), process, op.type(), op.action(), op.error(), client, op.position());
    }
}
