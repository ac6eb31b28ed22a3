package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import node.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Simulator;

/** A log that is longer than the longest message which the network takes. */
final class LongLogRestartTest {
    private static final int MESSAGES = 21_000;
    private static final String TEXT = "x".repeat(800);

    private record Send(String key, String msg) implements Request<SendOk> {}

    private record SendOk(long offset) {}

    private record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    private record PollOk(Map<String, List<List<Object>>> msgs) {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private static int count(StageClient client, String id) {
        int count = 0;
        for (long offset = 0; ; ) {
            var answer = client.rpc(id, new Poll(Map.of("k", offset)));
            var page = answer.msgs().getOrDefault("k", List.of());
            if (page.isEmpty()) return count;
            count += page.size();
            offset = ((Number) page.getLast().getFirst()).longValue() + 1;
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"5c-hardened", "5c-majority"})
    void outlivesAllNodesOneAfterTheOther(String answer) throws SourceProblem {
        var cluster = simulator.cluster(3, Solutions.load(answer));
        var client = StageClient.connect(cluster, answer);
        cluster.execute(() -> {
            long offset = 0;
            for (int i = 1; i <= MESSAGES; i++) {
                offset = client.rpc("n0", new Send("k", TEXT)).offset();
                if (i % 1000 == 0) client.commit("n1", offset);
            }
            for (var id : cluster.nodeIds()) {
                cluster.runFor(Duration.ofSeconds(3));
                cluster.restart(id);
            }
            cluster.runFor(Duration.ofSeconds(3));
            for (var id : cluster.nodeIds()) assertEquals(MESSAGES, count(client, id), id);
            for (var id : cluster.nodeIds()) assertEquals(offset, client.committed(id), id);
        });
        assertEquals(List.of(), List.copyOf(cluster.engine().incidents().failures()));
    }
}
