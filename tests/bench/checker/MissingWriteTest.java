package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.history.Op;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A write is blamed only if the evidence leaves no other. */
class MissingWriteTest {
    record Put(long key, long value) {}

    record Get(long key, List<Long> values) {}

    private final List<Operation<?>> operations = new ArrayList<>();

    @Test
    void theEvidenceNamesTheMissingValue() {
        put(801, Op.Type.OK);
        Operation<?> writer = put(802, Op.Type.OK);
        put(803, Op.Type.OK);
        assertEquals(Optional.of(new MissingWrite(writer, 802)), missedByReadOf(List.of(801L), 802));
    }

    @Test
    void aBlankReplyMissedTheOnlyWrite() {
        Operation<?> writer = put(801, Op.Type.OK);
        assertEquals(Optional.of(new MissingWrite(writer, 801)), missedByReadOf(List.of(0L), null));
    }

    @Test
    void oneOfSeveralWritesIsNotGuessed() {
        put(801, Op.Type.OK);
        put(802, Op.Type.OK);
        assertEquals(Optional.empty(), missedByReadOf(List.of(), null));
    }

    @Test
    void aWriteThatWasCountedTwiceIsNotMissing() {
        put(801, Op.Type.OK);
        assertEquals(Optional.empty(), missedByReadOf(List.of(1602L), 1602));
    }

    @Test
    void aWriteThatWasNotAcknowledgedIsNotMissing() {
        put(801, Op.Type.INFO);
        assertEquals(Optional.empty(), missedByReadOf(List.of(), 801));
    }

    private Operation<?> put(long value, Op.Type result) {
        return add(new Put(7, value), result, new Put(7, value));
    }

    private Optional<MissingWrite> missedByReadOf(List<Long> values, Object evidenceValue) {
        Operation<?> reader = add(new Get(7, null), Op.Type.OK, new Get(7, values));
        return MissingWrite.find(Evidence.of(reader.completion()).ofValue(evidenceValue), reader, operations);
    }

    private <A> Operation<A> add(A invoked, Op.Type result, A completed) {
        int index = 2 * operations.size();
        Operation<A> operation = new Operation<>(
                new Op<>(index, index, 0, Op.Type.INVOKE, invoked, null),
                new Op<>(index + 1, index + 1, 0, result, completed, null));
        operations.add(operation);
        return operation;
    }
}
