//SOURCES ServiceNode.java

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import node.MonotonicClock;
import node.Notice;

/**
 * The latest time that the wall clocks of a majority have reached, as the commit index is for their logs. If three
 * clocks show 12:00, 12:01 and 18:00, that is 12:01. So no single clock of three can move it far in either direction.
 */
final class MajorityClock {
    /** @param commitIndex lets a follower that is behind learn how far the log has got */
    record ClockReading(long timeMillis, long commitIndex) implements Notice {}

    /** @param receivedAt on this node's monotonic clock */
    private record Received(Instant time, Duration receivedAt) {}

    private final ReplicationNode node;
    private final MonotonicClock monotonic;
    private final Map<String, Received> latestByNode = new HashMap<>();
    private long highestCommitIndex;

    MajorityClock(ReplicationNode node) {
        this.node = node;
        this.monotonic = new MonotonicClock(node);
    }

    /** Every node does this at intervals, so that a new leader knows the other clocks at once. */
    void sendReading() {
        var reading = new ClockReading(node.now().toEpochMilli(), node.commitIndex);
        node.otherMembers().forEach(peer -> node.send(peer, reading));
    }

    void receive(ClockReading reading, String sender) {
        latestByNode.put(sender, new Received(Instant.ofEpochMilli(reading.timeMillis()), monotonic.now()));
        highestCommitIndex = Math.max(highestCommitIndex, reading.commitIndex());
        node.applied.signalAll();
    }

    /** Returns nothing until this node knows the clocks of a majority. */
    Optional<Instant> now() {
        var times = new ArrayList<Instant>();
        var members = node.members();
        for (String member : members) {
            Received latest = latestByNode.get(member);
            if (member.equals(node.id())) {
                times.add(node.now());
            } else if (latest != null) {
                times.add(latest.time().plus(monotonic.since(latest.receivedAt()))); // That clock has gone on since.
            }
        }
        times.sort(Comparator.reverseOrder());
        int position = members.size() / 2;
        return position < times.size() ? Optional.of(times.get(position)) : Optional.empty();
    }

    boolean knows(String member) {
        return member.equals(node.id()) || latestByNode.containsKey(member);
    }

    /** Returns the highest index that this node knows to be committed, even if it lacks that entry. */
    long highestCommitIndex() {
        return Math.max(highestCommitIndex, node.commitIndex);
    }
}
