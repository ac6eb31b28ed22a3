//SOURCES NumericIdNode.java

import java.time.Duration;
import node.Mutex;

/** Makes IDs of the time in milliseconds, two digits for the node, and one for a sequence within the millisecond. */
abstract class SnowflakeNode extends NumericIdNode {
    private static final int IDS_PER_MILLISECOND = 10;

    private final Mutex lock = new Mutex(this);
    private long lastMillis;
    private int sequence;

    SnowflakeNode() {
        on(Generate.class, _ -> {
            lock.run(this::advance);
            return new GenerateOk(lastMillis * 1000 + (long) nodes().indexOf(id()) * IDS_PER_MILLISECOND + sequence);
        });
    }

    /** Returns the time for the next ID, when every sequence number of {@code millis} has been used. */
    abstract long rollOver(long millis);

    void awaitTimeAfter(long millis) {
        while (now().toEpochMilli() <= millis) {
            sleep(Duration.ofMillis(1));
        }
    }

    private void advance() {
        long millis = Math.max(now().toEpochMilli(), lastMillis);
        sequence = millis == lastMillis ? sequence + 1 : 0;
        if (sequence == IDS_PER_MILLISECOND) {
            millis = rollOver(millis);
            sequence = 0;
        }
        lastMillis = millis;
    }
}
