package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import kv.Kv;
import org.junit.jupiter.api.Test;

/** The solution of 5b serves in time, although it keeps nothing but hints. */
final class SlotLogTest extends StoredLogContract {
    SlotLogTest() {
        super("5b");
    }

    /** A search takes about twenty reads, where trying one slot after another would take a thousand claims. */
    @Test
    void aSendWhoseHintIsFarBehindTakesFewRoundTrips() {
        play(() -> {
            fill("n0", 1_000);
            long before = serverMessages();

            assertEquals(1_000, client.append("n1", 7));

            long roundTrips = (serverMessages() - before) / 2;
            assertTrue(roundTrips <= 25, roundTrips + " round trips");
        });
    }

    /** A full page would take twenty seconds, and the client gives up after five. */
    @Test
    void pollsOfASlowStoreReplyInTimeAndSkipNothing() {
        int count = 50;
        play(() -> {
            fill("n0", count);
            cluster.network().delay(sent -> Kv.LIN.equals(sent.dest()), Duration.ofMillis(400));

            var polled = new ArrayList<Long>();
            while (polled.size() < count) {
                List<Long> page = messages("n1", polled.size());
                assertFalse(page.isEmpty(), "no progress after " + polled);
                polled.addAll(page);
            }

            assertEquals(LongStream.range(0, count).boxed().toList(), polled);
        });
    }
}
