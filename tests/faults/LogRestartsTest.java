package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import node.Node;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sim.Cluster;
import sim.Simulator;
import sim.engine.Latency;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;
import testing.FullRun;
import testing.Runs;

/**
 * Nodes of 5c and 5c-majority that end and begin anew while messages are late, cut off and overtaken, several at a time. Messages
 * may be lost with the memories that had them. But no offset stands for two messages, nothing turns up before what a poll has
 * shown, and in the end all nodes have the same log.
 */
final class LogRestartsTest {
    private static final Duration CHAOS = Duration.ofSeconds(25);

    @AutoClose
    private Simulator simulator;

    /** One run: what it draws depends on the seed only. */
    private static final class Run {
        private final Random random;
        private final Cluster<Node> cluster;
        private final StageClient client;
        private final Set<Long> given = new HashSet<>();
        private final Set<Long> givenAgain = new TreeSet<>();
        private final List<List<List<Long>>> polls = new ArrayList<>();
        private boolean isOver;

        Run(Simulator simulator, String answer) {
            random = new Random(simulator.seed());
            int latencyMillis = 30 * random.nextInt(4);
            simulator.latency(new Latency(latencyMillis, Latency.Distribution.EXPONENTIAL));
            cluster = simulator.cluster(2 + random.nextInt(3), Runs.solution(answer));
            client = StageClient.connect(cluster, answer);
        }

        private void send(String id) {
            long offset = client.append(id, random.nextInt());
            if (!given.add(offset)) givenAgain.add(offset);
        }

        /** Does it again and again until the chaos is over, whether it succeeds or not. */
        private void repeat(int mostMillis, Runnable task) {
            client.go(() -> {
                while (!isOver) {
                    client.sleep(Duration.ofMillis(1 + random.nextInt(mostMillis)));
                    try {
                        task.run();
                    } catch (RpcError e) {
                        continue; // the node had ended, or was cut off
                    }
                }
            });
        }

        void go() {
            var ids = cluster.nodeIds();
            var faults = cluster.engine().faults();
            for (var id : ids) {
                repeat(60, () -> send(id));
                repeat(400, () -> polls.add(client.poll(id, 0)));
            }
            repeat(3_000, () -> cluster.restart(ids.get(random.nextInt(ids.size()))));
            repeat(1_500, () -> {
                var act = random.nextBoolean()
                        ? new Act(Fault.PARTITION, 0, Cut.realPartition(ids, random))
                        : new Act(Fault.SPIKE, 0, new Effect.Spike(random.nextInt(900) * 1_000_000L));
                faults.begin(act);
                client.sleep(Duration.ofMillis(random.nextInt(2_500)));
                faults.end(act);
            });
            cluster.runFor(CHAOS);
            isOver = true;
            cluster.runFor(CHAOS);
            ids.forEach(this::send); // the memories that had the others may all be gone
            cluster.runFor(Duration.ofSeconds(2));
        }

        List<List<Long>> log(String id) {
            var log = new ArrayList<List<Long>>();
            for (var page = client.poll(id, 0);
                    !page.isEmpty();
                    page = client.poll(id, log.getLast().getFirst() + 1)) log.addAll(page);
            return log;
        }
    }

    static Stream<Arguments> runs() {
        return Stream.of("5c-hardened", "5c-majority", "5c-journal")
                .flatMap(answer -> Stream.of(1, 2, 3, 14, 16, 17, 24).map(seed -> Arguments.of(answer, seed)));
    }

    @ParameterizedTest
    @MethodSource("runs")
    @FullRun
    void leaveOneLogInOneOrder(String answer, int seed) {
        simulator = new Simulator(seed);
        var run = new Run(simulator, answer);
        run.cluster.execute(() -> {
            run.go();
            var log = run.log("n0");
            assertFalse(log.isEmpty());
            assertEquals(Set.of(), run.givenAgain);
            for (var id : run.cluster.nodeIds()) assertEquals(log, run.log(id), id);
            for (var poll : run.polls) {
                var later = new LinkedHashSet<>(log);
                poll.forEach(later::remove);
                if (!poll.isEmpty() && !later.isEmpty())
                    assertEquals(
                            List.of(),
                            later.stream()
                                    .filter(entry ->
                                            entry.getFirst() < poll.getLast().getFirst())
                                    .toList(),
                            "turned up before what had been polled");
            }
        });
    }
}
