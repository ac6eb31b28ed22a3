package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Runs.events;

import bench.backend.WireListener;
import bench.run.Outcome;
import bench.run.ProcessRun;
import bench.run.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import node.Json;
import node.Message;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sim.event.Event;
import sim.event.Trace;
import testing.Runs;
import tools.jackson.databind.JsonNode;

/** What a process receives, and what the trace and a listener see of its run. */
class WireTest {
    /** Logs each request as it arrived, and asks lin-tso for a timestamp. */
    private static final String ON_ECHO =
            "printf '%s\\n' \"$line\" >&2; send lin-tso '\"type\":\"ts\",\"msg_id\":1'; " + Script.ECHO;

    private static final Recorder RECORDER = new Recorder();
    private static Outcome outcome;

    private static final class Recorder implements WireListener {
        private final List<String> log = new ArrayList<>();
        private final List<Long> sent = new ArrayList<>();
        private final List<Long> received = new ArrayList<>();

        @Override
        public void logged(String node, String line) {
            log.add(line);
        }

        @Override
        public void sent(long id, Message message) {
            sent.add(id);
        }

        @Override
        public void received(long id, Message message) {
            received.add(id);
        }
    }

    @BeforeAll
    static void run(@TempDir Path folder) throws IOException {
        var trial = Runs.trial("-w echo --rate 200 --node-count 1 --time-limit 0.5");
        outcome = ProcessRun.unlessInterrupted(
                        Script.onEcho(folder, ON_ECHO), trial.with(new Ping.Load()), 1, RECORDER, Optional.empty())
                .orElseThrow();
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.anomalies().toString());
    }

    private static List<JsonNode> requests() {
        return RECORDER.log.stream().map(Json.MAPPER::readTree).toList();
    }

    @Test
    void eachLineHasMaelstromsFourFields() {
        for (JsonNode request : requests()) {
            assertEquals(List.of("id", "src", "dest", "body"), List.copyOf(request.propertyNames()));
            Event.Sent sent =
                    events(outcome, Event.Sent.class).get(request.get("id").intValue());
            assertEquals(request.at("/body/msg_id").longValue(), sent.content().msgId());
        }
    }

    @Test
    void aClientCountsItsRequestsFromOne() {
        assertEquals(
                LongStream.rangeClosed(1, outcome.stats().invocations()).boxed().toList(),
                requests().stream()
                        .map(request -> request.at("/body/msg_id").longValue())
                        .toList());
    }

    @Test
    void theTraceAndTheListenerSeeEveryMessage() {
        assertTrue(outcome.trace().orElseThrow().isComplete());
        assertEquals(LongStream.range(0, outcome.stats().allMessages()).boxed().toList(), RECORDER.sent);
        assertEquals(RECORDER.sent.size(), events(outcome, Event.Sent.class).size());
        assertEquals(
                RECORDER.received,
                events(outcome, Event.Received.class).stream()
                        .map(received -> (long) received.message())
                        .toList());
        assertTrue(events(outcome, Event.Received.class).stream()
                .map(Event.Received::node)
                .toList()
                .containsAll(List.of("n0", "lin-tso", "c1")));
    }

    @Test
    void theTraceHasOperationsAndLogLines() {
        assertEquals(
                outcome.stats().invocations(),
                events(outcome, Event.Invoked.class).size());
        assertEquals(
                outcome.stats().oks(), events(outcome, Event.Completed.class).size());
        assertEquals(
                RECORDER.log.getFirst(),
                events(outcome, Event.Logged.class).getFirst().line());
    }

    @Test
    void aFullTraceKeepsItsBeginningAndSaysSo() {
        var trace = Trace.fromWire(10_000);
        trace.keepTimeBy(() -> 0);
        for (int i = 0; i < 1_000; i++) {
            var message = new Message("n0", "n1", Json.MAPPER.createObjectNode().put("type", "gossip"));
            trace.sent(i, message);
            trace.delivered(i, message, "n1");
        }
        assertFalse(trace.isComplete());
        assertTrue(trace.events().size() > 2 && trace.events().size() < 100);
        var first = ((Event.Sent) trace.events().getFirst()).content();
        assertEquals(new Event.Received(0, 0, first, 1, "n1"), trace.events().get(1));
    }
}
