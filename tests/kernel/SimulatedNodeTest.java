package kernel;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import node.Loop;
import node.Message;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Latency;
import sim.engine.SimulatedServer;
import sim.engine.TimedTransport;
import sim.engine.VirtualTime;
import sim.event.Event;
import sim.event.Trace;
import sim.runtime.Randomness;

/** The contract, kept in the simulation. */
class SimulatedNodeTest extends NodeContract {
    private static final class InVirtualTime extends Conversation {
        private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);
        private static final Duration BETWEEN_LOOKS = Duration.ofNanos(100_000);

        private final ContractNode node = new ContractNode();
        private final Trace trace = new Trace();
        private final Randomness randomness = new Randomness(1);
        private final VirtualTime time = new VirtualTime(randomness.stream("ties"), trace);
        private int seen; // of the trace

        /** Drives an engine, because a cluster would send init itself, and would fail at the node's exceptions. */
        String run(String lines) {
            var config = new Engine.Config(1, List.of("n0", "n1", "n2"));
            var engine = new Engine(config, time, TimedTransport.simulated(time, Latency.NONE, randomness), trace);
            var log = new ArrayList<String>();
            engine.onLog((id, line) -> log.add(id + ": " + line));
            engine.addServer("n0", new SimulatedServer<>(engine, "n0", () -> node));
            engine.start("n0");
            time.after(0, () -> {
                play(lines);
                assertEquals(Optional.empty(), next());
                time.close();
            });
            assertDoesNotThrow(time::run);
            engine.flushLogs();
            return String.join("\n", log);
        }

        /** What the node has sent, and nobody has looked at yet. */
        private Optional<Said> next() {
            while (seen < trace.events().size())
                if (trace.events().get(seen++) instanceof Event.Sent sent)
                    return Optional.of(
                            new Said(new String(sent.content().toBytes(), StandardCharsets.UTF_8), sent.timeNanos()));
            return Optional.empty();
        }

        private void pause(long nanos) {
            Loop.Await<Void> passed = time.await(this);
            time.after(nanos, () -> passed.complete(null));
            passed.get();
        }

        @Override
        void tell(String line) {
            var bytes = line.getBytes(StandardCharsets.UTF_8);
            var message = Envelope.seal(Message.parse(bytes, 0, bytes.length)).message();
            time.after(1, () -> node.receive(message));
            pause(2);
        }

        @Override
        Said hear() {
            long endNanos = nanoTime() + LONGEST_SILENCE.toNanos();
            while (true) {
                var said = next();
                if (said.isPresent()) return said.get();
                assertTrue(nanoTime() < endNanos, "the node says nothing");
                pause(BETWEEN_LOOKS.toNanos());
            }
        }

        @Override
        long nanoTime() {
            return time.nanoTime();
        }

        @Override
        double patienceMillis() {
            return 0.001; // telling takes some nanoseconds
        }
    }

    @Override
    String talkFromTheStart(String conversation) {
        return new InVirtualTime().run(conversation);
    }
}
