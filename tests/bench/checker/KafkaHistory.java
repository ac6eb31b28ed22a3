package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Anomaly.Severity;
import bench.checker.kafka.KafkaAction;
import bench.checker.kafka.KafkaAction.Assign;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Polled;
import bench.checker.kafka.KafkaAction.Send;
import bench.checker.kafka.KafkaAction.Sent;
import bench.checker.kafka.KafkaChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A history of one log, {@code k}, by hand, and what is said of it. */
abstract class KafkaHistory {
    static final Poll ASK = new Poll(Polled.NOTHING_YET);

    final Recorder<KafkaAction> recorder = new Recorder<>();

    static Send send(int message) {
        return new Send(new Sent("k", null, message));
    }

    static Send sent(int message, long offset) {
        return new Send(new Sent("k", offset, message));
    }

    /** @param pairs offset, message, offset, message, ... */
    static Poll polled(int... pairs) {
        var entries = new ArrayList<Entry>();
        for (int i = 0; i < pairs.length; i += 2) entries.add(new Entry(pairs[i], pairs[i + 1]));
        return new Poll(new Polled(Map.of("k", entries)));
    }

    void sends(int process, int message, long offset) {
        recorder.done(process, send(message), sent(message, offset));
    }

    void polls(int process, int... pairs) {
        recorder.done(process, ASK, polled(pairs));
    }

    void assigned(int process, String... keys) {
        var assign = new Assign(List.of(keys), false, null);
        recorder.done(process, assign, assign);
    }

    void listed(int process, long committed) {
        recorder.done(
                process,
                new Assign(List.of("k"), false, null),
                new Assign(List.of("k"), false, Map.of("k", committed)));
    }

    Findings check() {
        return new KafkaChecker().check(recorder.history());
    }

    void assertClean() {
        assertEquals(List.of(), check().anomalies());
    }

    void assertFails(String... types) {
        assertEquals(
                List.of(types), check().anomalies().stream().map(Anomaly::type).toList(), check()::toString);
        assertTrue(check().anomalies().stream().allMatch(anomaly -> anomaly.severity() == Severity.FAILS));
    }

    void assertFailsOnlyHere(String type) {
        assertFails(type);
        assertTrue(check().anomalies().getFirst().missedByMaelstrom());
    }

    void assertWarns(String type) {
        assertEquals(
                List.of(type), check().anomalies().stream().map(Anomaly::type).toList(), check()::toString);
        assertTrue(check().isValid());
    }

    void assertFirst(String text) {
        assertEquals(text, check().anomalies().getFirst().text());
    }
}
