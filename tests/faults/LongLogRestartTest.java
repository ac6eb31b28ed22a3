package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import node.Request;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;

/** A log that is longer than the longest message which the network takes. */
final class LongLogRestartTest extends ScriptedCluster {
    private static final int MESSAGES = 21_000;
    private static final String TEXT = "x".repeat(800);

    private record Send(String key, String msg) implements Request<SendOk> {}

    private record SendOk(long offset) {}

    private record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    private record PollOk(Map<String, List<List<Object>>> msgs) {}

    private int count(String id) {
        int count = 0;
        for (long offset = 0; ; ) {
            var answer = client.rpc(id, new Poll(Map.of("k", offset)));
            var page = answer.msgs().getOrDefault("k", List.of());
            if (page.isEmpty()) return count;
            count += page.size();
            offset = ((Number) page.getLast().getFirst()).longValue() + 1;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"5c-hardened", "5c-majority"})
    @FullRun
    void outlivesAllNodesOneAfterTheOther(String answer) {
        play(answer, 3, () -> {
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
            for (var id : cluster.nodeIds()) assertEquals(MESSAGES, count(id), id);
            for (var id : cluster.nodeIds()) assertEquals(offset, client.committed(id), id);
        });
        assertEquals(List.of(), List.copyOf(cluster.engine().incidents().failures()));
    }
}
