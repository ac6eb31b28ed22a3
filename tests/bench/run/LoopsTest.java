package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.checker.Anomaly;
import bench.checker.Symptom;
import bench.explain.FloodOnset;
import cli.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kv.Kv;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sim.event.Event;
import sim.event.Trace;
import testing.FullRun;
import testing.Runs;

/** An endless loop is stopped, and a node that is only busy or waiting is left alone. */
@Tag("long")
class LoopsTest {
    private static final String OPTIONS = "-w echo --node-count 1 --rate 1 --time-limit 14 --latency 2";
    private static final Trial TRIAL = Runs.trial(OPTIONS);
    private static final int FOR_EVER = 1_000;

    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String echo) {}

    private static final class Spinner extends Node {
        private final Kv<Integer> store = new Kv<>(this, Kv.LIN, Integer.class);
        private boolean isFirstRequest = true;

        Spinner(Consumer<Spinner> inFirstHandler) {
            on(Echo.class, request -> {
                if (isFirstRequest) {
                    isFirstRequest = false;
                    inFirstHandler.accept(this);
                }
                return new EchoOk(request.echo());
            });
        }

        void waitOutLease() {
            after(Duration.ofSeconds(12), () -> store.write("lock", 0));
            while (!store.cas("lock", 0, 1)) {
                sleep(Duration.ofMillis(5));
            }
        }

        void spin(int seconds) {
            Instant end = now().plusSeconds(seconds);
            while (now().isBefore(end)) {
                store.cas("lock", 0, 1);
            }
        }
    }

    @Test
    void aHandlerThatRetriesForEverIsStopped() {
        Outcome outcome = run(TRIAL, node -> node.spin(FOR_EVER));

        assertTrue(outcome.gravest().has(Symptom.Flood.class));
        assertContains(outcome.gravest().text(), "key \"lock\", which nobody has changed for 70 s");
    }

    /** The run lasts 14 s, so the longer loops end in its overtime. Echo requires a reply in time. */
    @ParameterizedTest
    @ValueSource(ints = {12, 20, 60})
    void aLoopThatEndsByItselfIsNoFlood(int seconds) {
        assertEquals(List.of("unanswered"), failures(run(TRIAL, node -> node.spin(seconds))));
    }

    @Test
    void aHandlerMayPollALockDuringASlowStart() {
        assertEquals(List.of("unanswered"), failures(run(TRIAL, Spinner::waitOutLease)));
    }

    @Test
    void writesOfAnotherKeyAreNoExcuse() {
        assertTrue(run(TRIAL, node -> spinBesideWrites(node, "scratch")).hasNodeFailure());
    }

    @Test
    void aHandlerMayKeepLosingRaces() {
        assertFalse(run(TRIAL, node -> spinBesideWrites(node, "lock")).hasNodeFailure());
    }

    @Test
    void aStandbyMaySpinForEverAndAHandlerWhileItsClientWaits() {
        Outcome outcome = run(TRIAL.strict(), node -> {
            node.go(() -> node.spin(FOR_EVER));
            node.spin(4);
        });

        assertEquals(List.of(), outcome.anomalies());
        assertEquals(Verdict.PASS, outcome.verdict());
    }

    @Test
    void aHandlerMayWaitForALeaseAfterAFault() {
        Trial delayed = Runs.trial(OPTIONS + " --faults spike");

        assertFalse(run(delayed, node -> node.spin(FOR_EVER)).hasNodeFailure());
    }

    @Test
    void maelstromHasNoSuchRule() {
        assertFalse(run(TRIAL.with(Strictness.OFFICIAL), node -> node.spin(FOR_EVER))
                .hasNodeFailure());
    }

    @Test
    void onlyALoopThatDoesNotEndIsTakenForTheOnsetOfAFlood() {
        assertTrue(onset(FOR_EVER, 1).orElseThrow().timeNanos()
                < Duration.ofSeconds(1).toNanos());
        assertEquals(Optional.empty(), onset(1, 1));
    }

    @Test
    void aLoopOnASlowerNetworkHasAnOnsetToo() {
        assertTrue(onset(FOR_EVER, 20).orElseThrow().timeNanos()
                < Duration.ofSeconds(5).toNanos());
    }

    @Test
    @FullRun
    void naturalLoopsFailOneOfTheFirstRunsAndAreExplained() {
        Check.run("check", "tests/bench/run/nodes/4-reads-once.java")
                .failsWith("retrying in a loop", "repeat this", "error 22", "--rate");
        Check.run("check", "tests/bench/run/nodes/3b-forwards-request.java")
                .failsWith("forwarding requests in a loop", "repeat this", "rpc(peer, request)");
        Check.run("check", "tests/gallery/nodes/4-creates-nothing.java")
                .failsWith("no add succeeded", "repeat this", "--latency 10 --seed 100");
    }

    private static void spinBesideWrites(Spinner node, String key) {
        while (true) {
            node.spin(3);
            node.go(() -> node.store.write(key, 1));
        }
    }

    private static Outcome run(Trial trial, Consumer<Spinner> inFirstHandler) {
        return Runs.simulate(() -> new Spinner(inFirstHandler), trial, 1);
    }

    private static List<String> failures(Outcome outcome) {
        return outcome.anomalies().stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)
                .map(Anomaly::type)
                .toList();
    }

    private static Optional<Event> onset(int spinSeconds, int latencyMillis) {
        Trace trace = Trace.withoutLines(0);
        Trial trial = Runs.trial("-w echo --node-count 1 --rate 5 --time-limit 1 --latency " + latencyMillis);
        Outcome outcome = Runs.simulate(() -> new Spinner(node -> node.spin(spinSeconds)), trial, 1, trace);
        return trace.events().stream()
                .filter(new FloodOnset(outcome.history())::observe)
                .findFirst();
    }
}
