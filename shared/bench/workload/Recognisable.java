package bench.workload;

import bench.checker.counter.CounterAction;
import bench.checker.kafka.KafkaAction;
import bench.checker.linearizable.KvAction;
import bench.checker.set.SetAction;
import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Values that nothing else in a run is likely to be: a 0 may as well be a count or an offset, and who follows a value through a
 * trace would take one for the other.
 */
public final class Recognisable {
    private static final long FIRST_VALUE = 701;
    private static final long UNIT = 10; // of what is added to a counter: what was shrunk has fewer operations
    private static final int MAX_DIGITS = 7;

    private Recognisable() {}

    /**
     * Gives each write of a short script its own value, so that the value identifies the write. Adds to a counter become
     * 10, 100, 1000 and so on: each digit of a sum then shows how often one add was counted.
     */
    public static List<Object> distinct(List<Object> actions) {
        var values = LongStream.iterate(FIRST_VALUE, value -> value + 1).iterator();
        var amounts = LongStream.iterate(UNIT, amount -> amount * UNIT).iterator();
        boolean fewAdds =
                actions.stream().filter(CounterAction.Add.class::isInstance).count() <= MAX_DIGITS;
        List<Object> renamed = new ArrayList<>();
        for (Object action : actions) {
            renamed.add(
                    switch (action) {
                        case CounterAction.Add(long delta)
                        when fewAdds -> new CounterAction.Add(Long.signum(delta) * amounts.nextLong());
                        case KafkaAction.Send(var sent) ->
                            new KafkaAction.Send(new KafkaAction.Sent(sent.key(), null, values.nextLong()));
                        case Txn txn -> distinct(txn, values::nextLong);
                        case KvAction register -> shifted(register);
                        default -> of(action);
                    });
        }
        return renamed;
    }

    private static Txn distinct(Txn txn, LongSupplier values) {
        List<MicroOp> steps = new ArrayList<>();
        for (MicroOp step : txn.txn()) {
            steps.add(step.isRead() ? step : new MicroOp(step.kind(), step.key(), values.getAsLong()));
        }
        return new Txn(steps);
    }

    /** Equal values stay equal here, because a compare-and-set depends on that. */
    private static KvAction shifted(KvAction action) {
        return switch (action) {
            case KvAction.Read read -> read;
            case KvAction.Write(var write) ->
                new KvAction.Write(new KvAction.Keyed<>(write.key(), shiftedValue(write.value())));
            case KvAction.Cas(var cas) -> {
                var change = new KvAction.Change(
                        shiftedValue(cas.value().from()),
                        shiftedValue(cas.value().to()));
                yield new KvAction.Cas(new KvAction.Keyed<>(cas.key(), change));
            }
        };
    }

    private static Object shiftedValue(Object value) {
        return value instanceof Long number && number < FIRST_VALUE ? number + FIRST_VALUE : value;
    }

    /** The same action, with a value of that kind where it has one. */
    public static Object of(Object action) {
        return switch (action) {
            case SetAction.Broadcast(Long value)
            when value < FIRST_VALUE -> new SetAction.Broadcast(value + FIRST_VALUE);
            case SetAction.Add(Long value) when value < FIRST_VALUE -> new SetAction.Add(value + FIRST_VALUE);
            case CounterAction.Add(long value) when Math.abs(value) < UNIT -> new CounterAction.Add(UNIT * value);
            case KafkaAction.Send(var sent)
            when sent.message() instanceof Number number && number.longValue() < FIRST_VALUE ->
                new KafkaAction.Send(new KafkaAction.Sent(sent.key(), sent.offset(), number.longValue() + FIRST_VALUE));
            default -> action;
        };
    }
}
