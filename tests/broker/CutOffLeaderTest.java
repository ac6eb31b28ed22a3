package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import testing.RealTime;

/** A partition's leader that has lost contact with its followers. */
@RealTime
@Isolated("It cuts the network of every Ratis server in this JVM")
class CutOffLeaderTest {
    private static final PartitionId EVENTS = new PartitionId("events", 0);

    @TempDir
    Path root;

    @Test
    void aLeaderThatCannotReachAMajorityServesNoRead() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            cluster.append(EVENTS, "p", 1, "a");
            assertEquals(List.of("a"), cluster.valuesFrom(EVENTS, 0));
            BrokerCore leader = cluster.broker(cluster.leaderOf(EVENTS, "n0"));

            // For all that the leader knows, the others have elected a successor and acknowledged more records.
            List<String> requests = List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote");
            requests.forEach(request -> CodeInjectionForTesting.put(request, (_, _, _) -> {
                throw new IllegalStateException("the network is down");
            }));
            try {
                var refusal = assertThrows(BrokerException.class, () -> leader.read(EVENTS, 0, 10, Duration.ZERO));
                assertEquals(BrokerException.Kind.UNAVAILABLE, refusal.kind());
            } finally {
                requests.forEach(CodeInjectionForTesting::remove);
            }
            assertEquals(List.of("a"), cluster.valuesFrom(EVENTS, 0));
        }
    }
}
