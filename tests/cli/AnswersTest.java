package cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.counter.CounterAction;
import bench.history.Operation;
import bench.run.Limits;
import bench.run.Stage;
import bench.run.Trial;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import sim.fault.Fault;
import testing.Runs;

/** What a solution promises beyond its stage. */
final class AnswersTest {
    /** Unless messages are lost, a read of 4-hardened includes every add from more than one gossip interval ago. */
    @Test
    void readsOfTheCounterLackASecondAtMost() {
        var official = Stage.find("4").orElseThrow().runs().getFirst();
        var faults = Set.of(Fault.DUPLICATION, Fault.SERVICE_TIMEOUT);
        var trial = new Trial(official.with(List.of()).options().struckBy(false, faults), Limits.NONE);
        var nodes = Runs.solution("4-hardened");
        var history = Runs.simulate(nodes, trial, 1).history();
        var answered = history.operations().stream().filter(Operation::isOk).toList();
        int reads = 0;
        for (var operation : answered) {
            if (!(operation.completion().action() instanceof CounterAction.Read read)) continue;
            long asOfNanos = operation.startNanos() - 1_100_000_000;
            long known = answered.stream()
                    .filter(other -> other.endNanos() <= asOfNanos)
                    .mapToLong(other -> other.action() instanceof CounterAction.Add add ? add.value() : 0)
                    .sum();
            assertTrue(read.value() >= known, () -> operation + " missed some of " + known);
            reads++;
        }
        assertTrue(reads > 100, reads + " reads");
    }
}
