package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Repairs the files with a group's term and vote, and with its members, if a failed write has left them empty. */
final class RaftMetadataFiles {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMetadataFiles.class);

    /** The milliseconds in 35 years. An election takes longer than one, so no group has had this many terms. */
    private static final long MORE_THAN_ALL_ELECTIONS = 1L << 40;

    private RaftMetadataFiles() {}

    /** Call this after the log has been verified. */
    static void repair(Path group) throws IOException {
        Path vote = group.resolve("current", "raft-meta");
        Path members = group.resolve("current", "raft-meta.conf");
        if (!isEmpty(vote) && !isEmpty(members)) {
            return;
        }
        Optional<Checkpoint<JsonNode>> checkpoint = Checkpoint.readLatest(group.resolve("sm"), JsonNode.class);
        List<LogEntryProto> entries = new ArrayList<>();
        for (RaftLogFile file : RaftLogFile.list(group)) {
            file.read((_, entry) -> entries.add(LogEntryProto.parseFrom(entry).toBuilder()
                    .clearStateMachineLogEntry()
                    .build()));
        }
        if (isEmpty(members) && checkpoint.isPresent()) {
            restoreMembers(members, entries, checkpoint.get().index());
        }
        if (isEmpty(vote)) {
            long lastTerm = entries.isEmpty() ? 0 : entries.getLast().getTerm();
            skipLostTerms(
                    vote, Math.max(lastTerm, checkpoint.map(Checkpoint::term).orElse(0L)));
        }
    }

    private static boolean isEmpty(Path file) throws IOException {
        return Files.exists(file) && Files.size(file) == 0;
    }

    /**
     * Nobody knows in which terms this replica has voted. So it moves to a term beyond all of them, as it would on a
     * message from that term. From then on it rejects every request of an earlier term, which keeps each promise that
     * it may have made there.
     */
    private static void skipLostTerms(Path file, long lastTermInLog) throws IOException {
        // The clock makes a later repair skip further than an earlier one, whose term may have spread to this replica.
        long term = lastTermInLog + Math.max(MORE_THAN_ALL_ELECTIONS, System.currentTimeMillis());
        Disk.writeAtomically(file, ("term=" + term + "\nvotedFor=\n").getBytes(UTF_8));
        LOG.warn("{} was empty, so the replica continues in term {}, in which it cannot have voted.", file, term);
    }

    /** The file is a copy of the last change that was applied. Ratis writes those after the checkpoint again by itself. */
    private static void restoreMembers(Path file, List<LogEntryProto> entries, long checkpoint) throws IOException {
        List<LogEntryProto> changes =
                entries.stream().filter(LogEntryProto::hasConfigurationEntry).toList();
        if (changes.isEmpty()) {
            throw new DamageException(file, "is empty");
        }
        for (LogEntryProto change : changes.reversed()) {
            if (change.getIndex() <= checkpoint) {
                Disk.writeAtomically(file, change.toByteArray());
                return;
            }
        }
    }
}
