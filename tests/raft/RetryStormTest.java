package raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.checker.linearizable.KvStore;
import java.util.List;
import java.util.stream.IntStream;
import node.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Cluster;
import sim.PendingReply;
import sim.Simulator;
import testing.Runs;

/** A group that replies later than one attempt may take still gets one log entry per request. */
class RetryStormTest {
    private static final int REQUESTS = 30;

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    @ParameterizedTest(name = "followers confirm {0} ms late")
    @ValueSource(ints = {1, 500})
    void retriesDoNotMultiplyLogEntries(int delayMillis) {
        Cluster<Node> cluster = simulator.latency(ofMillis(100)).cluster(6, Runs.solution("9a"));
        cluster.runFor(ofSeconds(10));
        cluster.network().delay(message -> message.type().equals("append_entries_reply"), ofMillis(delayMillis));

        List<PendingReply<KvStore.AppendOk>> replies = IntStream.range(0, REQUESTS)
                .mapToObj(request -> cluster.client("n" + request % 6).send(new KvStore.Append("0", "marker")))
                .toList();
        replies.forEach(PendingReply::await);
        cluster.runFor(ofSeconds(5));

        String log = new String(cluster.files("n0").get("raft.wal"), UTF_8);
        assertEquals(
                REQUESTS, log.lines().filter(line -> line.contains("marker")).count());
    }
}
