package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.checker.counter.CounterAction;
import bench.checker.counter.CounterLag;
import bench.checker.kafka.KafkaAction;
import bench.checker.kafka.PollLag;
import bench.checker.set.SetAction;
import bench.checker.set.SetLag;
import bench.checker.txn.FirstWriteLag;
import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.history.Op;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each meter names the acknowledgement of the oldest write that a reply misses. */
class LagMeterTest {
    private static final OptionalLong FRESH = OptionalLong.of(Long.MAX_VALUE);

    private static <A> OptionalLong at(long nanos, LagMeter<A> meter, A action) {
        return meter.oldestMissedNanos(new Op<>(0, nanos, 0, Op.Type.OK, action, null));
    }

    private static KafkaAction poll(long from, long to) {
        List<KafkaAction.Entry> page = LongStream.range(from, to)
                .mapToObj(offset -> new KafkaAction.Entry(offset, offset))
                .toList();
        return new KafkaAction.Poll(new KafkaAction.Polled(Map.of("k", page)));
    }

    @Test
    void aFullPageIsABacklogAndAShortOneIsStale() {
        var meter = new PollLag();
        for (long offset = 0; offset < 25; offset++) {
            at(100 + offset, meter, new KafkaAction.Send(new KafkaAction.Sent("k", offset, offset)));
        }
        at(200, meter, new KafkaAction.Assign(List.of("k"), false, null));

        assertEquals(FRESH, at(201, meter, poll(0, 10)));
        assertEquals(FRESH, at(202, meter, poll(10, 20)));
        assertEquals(OptionalLong.of(122), at(203, meter, poll(20, 22)));
        assertEquals(OptionalLong.of(122), at(204, meter, poll(22, 22)));
        assertEquals(FRESH, at(205, meter, poll(22, 25)));
    }

    @Test
    void aReadOfASetMissesItsOldestAbsentValue() {
        var meter = new SetLag();
        LongStream.of(7, 3, 5).forEach(value -> at(10 * value, meter, new SetAction.Broadcast(value)));

        assertEquals(OptionalLong.of(30), at(99, meter, new SetAction.Read(List.of(5, 7))));
        assertEquals(FRESH, at(99, meter, new SetAction.Read(List.of(3, 5, 7, 9))));
    }

    @Test
    void aSumIsStaleSinceTheAddsExceededIt() {
        var meter = new CounterLag();
        at(1, meter, new CounterAction.Add(2));
        at(2, meter, new CounterAction.Add(3));
        at(3, meter, new CounterAction.Add(0));

        assertEquals(OptionalLong.of(2), at(4, meter, new CounterAction.Read(2L)));
        assertEquals(FRESH, at(4, meter, new CounterAction.Read(5L)));
    }

    @Test
    void aTransactionIsStaleIfItFindsNothingInAWrittenKey() {
        var meter = new FirstWriteLag();
        var write = new MicroOp(MicroOp.Kind.WRITE, 1, 1);

        assertEquals(FRESH, at(1, meter, new Txn(List.of(MicroOp.read(1), write))));
        assertEquals(OptionalLong.of(1), at(2, meter, new Txn(List.of(MicroOp.read(1)))));
        assertEquals(FRESH, at(3, meter, new Txn(List.of(new MicroOp(MicroOp.Kind.READ, 1, 1)))));
    }
}
