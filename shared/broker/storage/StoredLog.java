package broker.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;

/** The Raft log of a group that is not running. */
public final class StoredLog {
    /** Receives an entry in Ratis's encoding. */
    @FunctionalInterface
    public interface EntryVisitor {
        void visit(ByteBuffer entry) throws IOException;
    }

    private StoredLog() {}

    /**
     * Visits the entries after the group's checkpoint, in order.
     *
     * @throws FatalException if the log has a bad entry or a gap, or ends below its {@link HighWaterMark}
     */
    public static void replay(Path group, EntryVisitor visitor) throws IOException {
        long last = Checkpoint.readLatest(group.resolve("sm"), JsonNode.class)
                .map(Checkpoint::index)
                .orElse(HighWaterMark.NO_ENTRY);
        for (RaftLogFile file : RaftLogFile.list(group)) {
            if (file.firstIndex() > last + 1) {
                throw new DamageException(
                        group, "has lost the Raft entries " + (last + 1) + " to " + (file.firstIndex() - 1));
            }
            long index = file.firstIndex();
            for (ByteBuffer entry : file.read().entries()) {
                if (index > last) {
                    visitor.visit(entry);
                    last = index;
                }
                index++;
            }
        }
        long promised = HighWaterMark.read(group).orElse(HighWaterMark.NO_ENTRY);
        if (last < promised) {
            throw new DamageException(group, "has lost the Raft entries " + (last + 1) + " to " + promised);
        }
    }
}
