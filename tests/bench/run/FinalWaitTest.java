package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.history.Op;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import node.Node;
import node.Notice;
import node.Request;
import org.junit.jupiter.api.Test;
import sim.engine.Engine;
import sim.event.Recorder;
import testing.Runs;

/** A longer final wait lets a late value arrive, but not a lost one. These runs are in virtual time. */
class FinalWaitTest {
    private static final Trial TRIAL = Runs.trial("-w g-set --node-count 2 --rate 10 --time-limit 1");

    record Add(long element) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Long> value) {}

    record Copy(long element) implements Notice {}

    private static final class LateSet extends Node {
        private final Set<Long> elements = new TreeSet<>();

        LateSet(int delaySeconds) {
            on(Add.class, add -> {
                elements.add(add.element());
                after(Duration.ofSeconds(delaySeconds), () -> copyToPeers(add.element()));
                return new AddOk();
            });
            on(Copy.class, copy -> {
                elements.add(copy.element());
            });
            on(Read.class, _ -> new ReadOk(elements));
        }

        private void copyToPeers(long element) {
            peers().forEach(peer -> send(peer, new Copy(element)));
        }
    }

    @Test
    void aLateValueArrivesWithinALongerWait() {
        assertTrue(run(() -> new LateSet(15), TRIAL, () -> 1).failsFor("lost"));
        assertEquals(Verdict.PASS, run(() -> new LateSet(15), TRIAL, () -> 2).verdict());
    }

    @Test
    void aValueThatNeverArrivesIsLostAfterTheLongestWait() {
        assertTrue(run(() -> new LateSet(1_000), TRIAL, () -> 10).failsFor("lost"));
    }

    @Test
    void theWaitFollowsALoadThatGrowsMeanwhile() {
        var factors =
                DoubleStream.iterate(1.5, factor -> Math.min(factor + 0.05, 4)).iterator();

        assertEquals(
                Verdict.PASS,
                run(() -> new LateSet(35), TRIAL, factors::nextDouble).verdict());
    }

    @Test
    void theFinalPollsOfALogGetMoreTimeToo() throws SourceProblem {
        Supplier<Node> withholding = NodeSource.read(Path.of("tests/gallery/nodes/5a-full-batches-only.java"))
                .load();
        Trial trial = Runs.trial("-w kafka --node-count 1 --rate 10 --time-limit 1 --latency 50");

        assertEquals(10, finalSeconds(run(withholding, trial, () -> 1)), 1.5);
        assertEquals(30, finalSeconds(run(withholding, trial, () -> 3)), 1.5);
    }

    private static double finalSeconds(Outcome outcome) {
        List<? extends Op<?>> ops = outcome.history().ops();
        return (ops.getLast().timeNanos()
                        - ops.get(outcome.history().finalPhase()).timeNanos())
                / 1e9;
    }

    private static Outcome run(Supplier<Node> nodes, Trial trial, DoubleSupplier waitFactor) {
        Engine engine = Engines.seeded(nodes, trial, 1, Recorder.NONE);
        WorkloadRun<?> run = WorkloadRun.of(engine, trial);
        run.lengthenFinalWait(waitFactor);
        Engines.run(engine, () -> run.run(() -> run.runOperations(run.startFaults())));
        return Opinions.outcome(1, run);
    }
}
