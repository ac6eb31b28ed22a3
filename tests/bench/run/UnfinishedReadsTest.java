package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.Target;
import bench.checker.Anomaly;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import node.Node;
import node.Notice;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.EditedSolution;
import testing.Runs;

/** A final read that does not finish is no evidence of a loss, and hides none. */
class UnfinishedReadsTest {
    private static final String MANY_LOGS = "--latency 10 --rate 200 --time-limit 1 --max-writes-per-key 1";
    private static final String SLOW_FOR_ALL_KEYS = "if (offsets.size() > 50) sleep(java.time.Duration.ofSeconds(6));";

    @TempDir
    private Path folder;

    record Add(long element) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Long> value) {}

    record Copy(long element) implements Notice {}

    /** Fails every read with this code once its peer's elements have come, which is after the load has ended. */
    private static final class LateSet extends Node {
        private final Set<Long> elements = new TreeSet<>();
        private boolean hasCopies;

        LateSet(int errorCode) {
            on(Add.class, add -> {
                elements.add(add.element());
                after(Duration.ofSeconds(5), () -> send(peers().getFirst(), new Copy(add.element())));
                return new AddOk();
            });
            on(Copy.class, _ -> {
                hasCopies = true;
            });
            on(Read.class, _ -> {
                if (hasCopies) {
                    throw new RpcError(errorCode, "not now");
                }
                return new ReadOk(elements);
            });
        }
    }

    private static List<String> failures(Outcome outcome) {
        return outcome.anomalies().stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)
                .map(Anomaly::type)
                .distinct()
                .toList();
    }

    /** Runs the solution of 5a, with a statement before it serves the {@code offsets} of a poll. */
    private Outcome runLog(String beforePoll) throws IOException, SourceProblem {
        Path file = EditedSolution.of("5a")
                .replacing(
                        "new PollOk(read(request.offsets()))",
                        "{ var offsets = new TreeMap<>(request.offsets()); " + beforePoll
                                + " return new PollOk(read(offsets)); }")
                .writeTo(folder);
        Trial trial = Target.named("5a").trials(List.of(MANY_LOGS.split(" "))).getFirst();
        Outcome outcome = Runs.simulate(NodeSource.read(file).load(), trial, 1);
        assertTrue(outcome.history().ops().stream().anyMatch(op -> op.isError(RpcError.TIMEOUT)));
        return outcome;
    }

    @Test
    void aLogThatCannotPollAllKeysAtOnceIsPolledInParts() throws Exception {
        assertEquals(Verdict.PASS, runLog(SLOW_FOR_ALL_KEYS).verdict());
    }

    @Test
    void aTimeoutOfThatPollHidesNoLoss() throws Exception {
        assertEquals(List.of("unseen"), failures(runLog(SLOW_FOR_ALL_KEYS + " offsets.remove(\"20\");")));
    }

    @Test
    void aLogWhoseFinalPollsAllTimeOutFailsForThat() throws Exception {
        Outcome outcome = runLog("if (offsets.size() > 7) sleep(java.time.Duration.ofSeconds(6));");

        assertEquals(List.of("unresponsive"), failures(outcome));
        assertContains(outcome.gravest().text(), "no client could finish its final reads");
    }

    @ParameterizedTest
    @CsvSource({"0, unresponsive", "11, never-read"})
    void aValueIsNotLostIfNoFinalReadSucceeds(int errorCode, String anomaly) {
        Trial trial = Runs.trial("-w g-set --node-count 2 --rate 20 --time-limit 2");

        assertEquals(List.of(anomaly), failures(Runs.simulate(() -> new LateSet(errorCode), trial, 1)));
    }
}
