package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import broker.api.Batch;
import broker.api.CoreLimits;
import broker.api.KafkaBatch;
import broker.api.LogRecord;
import broker.api.ProducerSequence;
import broker.storage.ProducerTable;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** How a partition tells a retry from a new append. */
class ProducerTableTest {
    private static final Batch BATCH = KafkaBatch.of(List.of(new LogRecord("k", "v")), 0);
    private static final OptionalLong NEW = OptionalLong.empty();
    private static final OptionalLong CONFLICT = OptionalLong.of(ProducerTable.CONFLICT);

    private ProducerTable table = new ProducerTable(List.of());

    @Test
    void aRetryGetsItsOriginalOffsetAndSequenceNumbersMaySkip() throws IOException {
        remember("p", 3, 40);
        assertEquals(OptionalLong.of(40), lookUp("p", 3));
        assertEquals(NEW, lookUp("p", 9));
        assertEquals(NEW, lookUp("q", 3));
        assertEquals(CONFLICT, lookUp("p", 2));
    }

    @Test
    void aSequenceNumberReusedForOtherRecordsIsAConflict() throws IOException {
        remember("p", 1, 0);
        Batch other = KafkaBatch.of(List.of(new LogRecord("k", "w")), 0);
        assertEquals(CONFLICT, table.lookUp(new ProducerSequence("p", 1), other));
    }

    @Test
    void aRetryOfAForgottenAppendIsRefusedInsteadOfAppendedAgain() throws IOException {
        for (int sequence = 0; sequence <= CoreLimits.REMEMBERED_APPENDS; sequence++) {
            remember("p", sequence, 10 * sequence);
        }
        assertEquals(CONFLICT, lookUp("p", 0));
        assertEquals(OptionalLong.of(10), lookUp("p", 1));
    }

    @Test
    void theLongestIdleProducerIsForgottenAlsoAfterACheckpoint() throws IOException {
        for (int i = 0; i < CoreLimits.MAX_PRODUCERS; i++) {
            remember("p" + i, 1, i);
        }
        remember("p0", 2, 5000);
        lookUp("p1", 1);
        table = new ProducerTable(table.producers());
        remember("newcomer", 1, 5001);
        assertEquals(CoreLimits.MAX_PRODUCERS, table.producers().size());
        assertEquals(OptionalLong.of(0), lookUp("p0", 1));
        assertEquals(NEW, lookUp("p1", 1));
    }

    private void remember(String producer, long sequence, long offset) throws IOException {
        table.remember(new ProducerSequence(producer, sequence), BATCH, offset);
    }

    private OptionalLong lookUp(String producer, long sequence) throws IOException {
        return table.lookUp(new ProducerSequence(producer, sequence), BATCH);
    }
}
