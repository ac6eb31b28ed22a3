package bench.steps;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Node;
import node.Notice;

/** The parts of the starters that a correct node may replace. A rule that assumes such a part then no longer applies. */
enum Starter {
    /** Votes and acknowledgements travel only in the starter's messages. */
    MESSAGES,
    /** All durable state is in the starter's file, in the starter's records. */
    FILE,
    /** A configuration is one list of members. */
    CONFIGURATIONS,
    /** The groups apply only the starter's commands. */
    COMMANDS,
    /** Only the starter's commands change replicated state. Any others only read it. */
    UPDATES;

    static final Set<String> LEADER_TYPES = Set.of("heartbeat", "append_entries", "install_snapshot");
    static final Set<String> RAFT_TYPES = Set.of(
            "request_vote",
            "request_vote_reply",
            "heartbeat",
            "append_entries",
            "append_entries_reply",
            "install_snapshot");
    static final Set<String> OTHER_TYPES =
            Set.of("status", "forward", "add_member", "remove_member", "committed_term", "move_shard");
    static final Set<String> STATE_PARTS = Set.of("saved_shards", "saved_configurations");
    static final Set<String> COMMAND_TYPES =
            Set.of("execute", "locate", "freeze", "install", "delete", "prepare", "decide", "commit_at_once");

    /** For a node's class, the fields of each notice that it declares or inherits, by the record's name. */
    private static final ClassValue<Map<String, List<String>>> NOTICES = new ClassValue<>() {
        @Override
        protected Map<String, List<String>> computeValue(Class<?> node) {
            return Stream.<Class<?>>iterate(node, type -> type != Node.class, Class::getSuperclass)
                    .flatMap(type -> Stream.of(type.getDeclaredClasses()))
                    .filter(Class::isRecord)
                    .collect(Collectors.toMap(Class::getSimpleName, Starter::fieldsIfNotice, (own, _) -> own));
        }
    };

    /** A further field could turn a vote into a pre-vote, but does not change what an acknowledgement means. */
    static void requireMessages(Node node, boolean hasLog) {
        List<String> request = fieldsOf(node, "RequestVote");
        boolean hasVotes = (request.equals(List.of("term", "lastLogIndex", "lastLogTerm"))
                        || (!hasLog && request.equals(List.of("term"))))
                && fieldsOf(node, "RequestVoteReply").equals(List.of("term", "voteGranted"));
        boolean hasEntries = fieldsOf(node, "AppendEntries").containsAll(List.of("term", "prevLogIndex", "entries"))
                && fieldsOf(node, "AppendEntriesReply").containsAll(List.of("term", "success", "matchIndex"));
        if (!hasVotes || (hasLog && !hasEntries)) {
            throw new NotTheStarter("do not have the starter's messages");
        }
    }

    private static List<String> fieldsOf(Node node, String notice) {
        return NOTICES.get(node.getClass()).getOrDefault(notice, List.of());
    }

    private static List<String> fieldsIfNotice(Class<?> record) {
        return Notice.class.isAssignableFrom(record)
                ? Stream.of(record.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList()
                : List.of();
    }
}
