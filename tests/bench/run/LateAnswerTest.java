package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.time.Duration;
import node.Node;
import node.Notice;
import node.Request;
import org.junit.jupiter.api.Test;
import testing.Runs;
import tools.jackson.databind.JsonNode;

/** Maelstrom never reads a node again after it has replied to a closed client. */
class LateAnswerTest {
    record Echo(JsonNode echo) implements Request<EchoOk> {}

    record EchoOk(JsonNode echo) {}

    record Late() implements Notice {}

    /** Writes to a client that has timed out. It sends a notice, because the kernel withholds a late reply. */
    private static final class LateOnce extends Node {
        private int requests;

        LateOnce() {
            on(Echo.class, (request, client) -> {
                requests++;
                if (requests == 2) {
                    sleep(Duration.ofMillis(5_500));
                    send(client, new Late());
                }
                return new EchoOk(request.echo());
            });
        }
    }

    private static Outcome run(Strictness strictness) {
        Trial trial = Runs.trial("-w echo --node-count 1 --rate 5 --time-limit 30");
        return Runs.simulate(LateOnce::new, trial.with(strictness), 1);
    }

    private static long timeouts(Outcome outcome) {
        return outcome.stats().invocations() - outcome.stats().oks();
    }

    @Test
    void anOfficialRunDropsTheLaterMessages() {
        Outcome outcome = run(Strictness.OFFICIAL);
        assertTrue(timeouts(outcome) >= 5, outcome.stats().toString());
        assertContains(Runs.anomalies(outcome, "late answer").toString(), "dropped all its later messages");
    }

    @Test
    void anyOtherRunSaysWhatMaelstromWouldDo() {
        Outcome outcome = run(Strictness.DEFAULT);
        assertEquals(1, timeouts(outcome));
        assertContains(Runs.anomalies(outcome, "late answer").toString(), "Maelstrom would stop listening");
    }
}
