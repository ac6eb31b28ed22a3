package broker.api;

import java.util.Comparator;

/** One partition of a topic. Partitions are numbered from 0. */
public record PartitionId(String topic, int partition) implements Comparable<PartitionId> {
    private static final Comparator<PartitionId> ORDER =
            Comparator.comparing(PartitionId::topic).thenComparingInt(PartitionId::partition);

    /** Parses the result of {@link #toString}. Jackson uses this pair for the keys of a JSON object. */
    public static PartitionId valueOf(String text) {
        int slash = text.lastIndexOf('/');
        return new PartitionId(text.substring(0, slash), Integer.parseInt(text.substring(slash + 1)));
    }

    @Override
    public int compareTo(PartitionId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return topic + "/" + partition;
    }
}
