package lease;

import bench.checker.linearizable.StateMachine;
import bench.checker.linearizable.Step;
import bench.workload.Turn;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import junit.RecordedHistory;
import junit.WorkloadCheck;
import lease.LeaseNode.Command;
import lease.LeaseNode.Increment;
import lease.LeaseNode.IncrementOk;
import lease.LeaseNode.Read;
import lease.LeaseNode.ReadOk;
import org.junit.jupiter.api.Test;

/** The linearizability examples of docs/testing.adoc. */
final class LeaseTest {
    // tag::machine[]
    record Counter() implements StateMachine<Long, Command> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public Step<Long> step(Long count, Command request) {
            return switch (request) {
                case Read _ -> Step.of(count, new ReadOk(count));
                case Increment _ -> Step.of(count + 1, new IncrementOk(true)).or(count, new IncrementOk(false));
            };
        }
    }

    static Command generate(Turn turn) {
        return turn.random().nextBoolean() ? new Increment() : new Read();
    }

    @Test
    void isLinearizable() {
        WorkloadCheck.of(FencedNode.class, new Counter(), LeaseTest::generate)
                .options("--node-count 3 --rate 10 --time-limit 30 --latency 20 --faults pause")
                .assertPasses();
    }
    // end::machine[]

    @Test
    void anAtomicLongIsACounter() {
        var counter = new AtomicLong();
        // tag::recorded[]
        var history = new RecordedHistory<Command>();
        IntStream.range(0, 100).parallel().forEach(_ -> {
            history.call(new Increment(), () -> new IncrementOk(counter.incrementAndGet() > 0));
            history.call(new Read(), () -> new ReadOk(counter.get()));
        });
        history.assertLinearizable(new Counter());
        // end::recorded[]
    }
}
