import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Notice;

/**
 * What a replica has done up to an entry of the log, as hashes. Each has a name that says what it is the hash of. Two
 * replicas compare only the names that both have, because one of them may have newer code, with further fields.
 *
 * @param replies of the requests since the previous digest. It is empty if the replica has not run all of them.
 * @param state is costly, so not every digest has it
 */
record ReplicaDigest(long index, Map<String, Long> replies, Optional<State> state) implements Notice {
    /**
     * The state in two forms, either of which can differ between correct replicas. New code may arrange its fields in
     * another way, and a saved list may have the order of a hash table. So states differ only if both forms do.
     */
    record State(Map<String, Long> fields, List<Long> savedRecords) {}

    /** Says where another replica's digest of the same entry differs from this one. */
    Optional<String> differenceFrom(ReplicaDigest other) {
        boolean doRecordsDiffer = state.isPresent()
                && other.state.isPresent()
                && !state.get().savedRecords().equals(other.state.get().savedRecords());
        Optional<String> inFields = doRecordsDiffer
                ? firstDifference(state.get().fields(), other.state.get().fields())
                : Optional.empty();
        return inFields.or(() -> firstDifference(replies, other.replies));
    }

    private static Optional<String> firstDifference(Map<String, Long> hashes, Map<String, Long> others) {
        return hashes.keySet().stream()
                .filter(name -> others.containsKey(name) && !others.get(name).equals(hashes.get(name)))
                .findFirst();
    }
}
