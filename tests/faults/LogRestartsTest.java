package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import bench.source.SourceProblem;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import node.RpcError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nodes of 5c and 5c-majority that end and begin anew while messages are late, cut off and overtaken, several at a time. Messages
 * may be lost with the memories that had them. But no offset stands for two messages, nothing turns up before what a poll has
 * shown, and in the end all nodes have the same log.
 */
final class LogRestartsTest {
    private static final Duration CHAOS = Duration.ofSeconds(25);

    /** One run: what it draws depends on the seed only. */
    private static final class Run {
        private final Random random;
        private final Cluster cluster;
        private final Set<Long> given = new HashSet<>();
        private final Set<Long> givenAgain = new TreeSet<>();
        private final List<List<List<Long>>> polls = new ArrayList<>();
        private boolean isOver;

        Run(String answer, int seed) throws SourceProblem {
            random = new Random(seed);
            int latencyMillis = 30 * random.nextInt(4);
            var options = "--node-count %d --latency %d --latency-dist exponential"
                    .formatted(2 + random.nextInt(3), latencyMillis);
            cluster = new Cluster(answer, options, seed);
        }

        private void send(String id) {
            long offset = cluster.send(id, random.nextInt());
            if (!given.add(offset)) givenAgain.add(offset);
        }

        /** Does it again and again until the chaos is over, whether it succeeds or not. */
        private void repeat(int mostMillis, Runnable task) {
            cluster.client.go(() -> {
                while (!isOver) {
                    cluster.client.sleep(Duration.ofMillis(1 + random.nextInt(mostMillis)));
                    try {
                        task.run();
                    } catch (RpcError e) {
                        continue; // the node had ended, or was cut off
                    }
                }
            });
        }

        void go() {
            var ids = cluster.ids;
            var world = cluster.lab.world;
            ids.forEach(cluster::begin);
            for (var id : ids) {
                repeat(60, () -> send(id));
                repeat(400, () -> polls.add(cluster.poll(id, 0)));
            }
            repeat(3_000, () -> cluster.beginAnew(ids.get(random.nextInt(ids.size()))));
            repeat(1_500, () -> {
                var act = random.nextBoolean()
                        ? new Act(Fault.PARTITION, 0, Cut.realPartition(ids, random))
                        : Cluster.spike(random.nextInt(900));
                world.begin(act);
                cluster.client.sleep(Duration.ofMillis(random.nextInt(2_500)));
                world.end(act);
            });
            cluster.client.sleep(CHAOS);
            isOver = true;
            cluster.client.sleep(CHAOS);
            ids.forEach(this::send); // the memories that had the others may all be gone
            cluster.client.sleep(Duration.ofSeconds(2));
        }

        List<List<Long>> log(String id) {
            var log = new ArrayList<List<Long>>();
            for (var page = cluster.poll(id, 0);
                    !page.isEmpty();
                    page = cluster.poll(id, log.getLast().getFirst() + 1)) log.addAll(page);
            return log;
        }
    }

    static Stream<Arguments> runs() {
        return Stream.of("5c-hardened", "5c-majority")
                .flatMap(answer -> Stream.of(1, 2, 3, 14, 16, 17, 24).map(seed -> Arguments.of(answer, seed)));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void leaveOneLogInOneOrder(String answer, int seed) throws SourceProblem {
        var run = new Run(answer, seed);
        run.cluster.lab.run(() -> {
            run.go();
            var log = run.log("n0");
            assertFalse(log.isEmpty());
            assertEquals(Set.of(), run.givenAgain);
            for (var id : run.cluster.ids) assertEquals(log, run.log(id), id);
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
