package bench.source;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names by which the judge reads a node that builds on the starters of stages 8 and 9. A constant stands for each
 * spelling of its name: {@code voteGranted} in Java, and {@code vote_granted} in JSON. Internal.
 */
public enum Starter {
    // Elections
    CURRENT_TERM(Kind.NUMBER),
    VOTED_FOR(Kind.TEXT),
    ROLE,
    LEADER(Kind.TEXT),
    MEMBERS,
    REQUEST_VOTE,
    REQUEST_VOTE_REPLY,
    HEARTBEAT,
    TERM(Kind.NUMBER),
    LAST_LOG_INDEX(Kind.NUMBER),
    LAST_LOG_TERM(Kind.NUMBER),
    VOTE_GRANTED(Kind.BOOLEAN),

    // The log
    RAFT_LOG,
    LOG,
    ENTRIES(Kind.LIST),
    COMMAND,
    SESSION(Kind.TEXT),
    SEQUENCE(Kind.NUMBER),
    OPERATION,
    NAME(Kind.TEXT),
    ARGUMENTS(Kind.LIST),
    COMMIT_INDEX(Kind.NUMBER),
    LAST_APPLIED(Kind.NUMBER),
    APPEND_ENTRIES,
    APPEND_ENTRIES_REPLY,
    PREV_LOG_INDEX(Kind.NUMBER),
    SUCCESS(Kind.BOOLEAN),
    MATCH_INDEX(Kind.NUMBER),

    // The disk, snapshots and members
    WAL,
    SNAPSHOT,
    INSTALL_SNAPSHOT,
    LAST_INCLUDED_INDEX(Kind.NUMBER),
    LAST_INCLUDED_TERM(Kind.NUMBER),
    SESSIONS,
    LATEST_BY_SESSION(Kind.MAP),
    CONFIGURE,

    // Shards
    GROUP_NODE,
    GROUP,
    APPLY_COMMAND,
    COMMAND_HANDLERS(Kind.MAP),
    STATE_PARTS(Kind.MAP),
    BY_TYPE(Kind.MAP),
    SHARDS(Kind.MAP),
    SHARD(Kind.NUMBER),
    STORE,
    VALUES(Kind.MAP),
    OWNS,
    EXECUTE,

    // Moves
    CONFIGURATION_OF,
    LOCATE,
    FREEZE,
    INSTALL,
    DELETE,
    NEXT,
    NUMBER(Kind.NUMBER),
    OWNER,

    // Transactions
    PREPARED(Kind.MAP),
    DECISIONS(Kind.MAP),
    PREPARE,
    DECIDE,
    COMMIT_AT_ONCE,
    TRANSACTION,
    ID(Kind.TEXT),
    STEPS(Kind.LIST),
    YES(Kind.BOOLEAN),
    PROPOSAL,
    COMMIT,

    /** Any name that the judge does not recognise. */
    UNKNOWN;

    /** Requests between nodes that carry no votes and no acknowledgements. */
    public static final Set<String> OTHER_REQUESTS =
            Set.of("status", "forward", "add_member", "remove_member", "committed_term", "move_shard");

    public static final Set<String> CLIENT_OPERATIONS = Set.of("read", "write", "cas");
    public static final Set<String> SAVED_STATE_PARTS = Set.of("saved_shards", "saved_configurations");

    /** The usual names, in JSON, for the fields that describe a candidate's log. */
    public static final Pattern END_OF_LOG = Pattern.compile("(last|log)(_\\w+)?");

    public static final String VOTE_INVARIANT = "vote of ";
    public static final String LEADER_INVARIANT = "leader of term ";
    public static final String DECISION_INVARIANT = "decision on ";

    public static final String FILE = "raft.wal";
    public static final String FILE_HEADER = "write-ahead log, format ";
    public static final Pattern SAVED_ENTRY =
            Pattern.compile("\\w+ log_entry \\{\"index\":(\\d{1,18}),\"entry\":\\{\"term\":(\\d{1,18}),");
    public static final Pattern SAVED_VOTE =
            Pattern.compile("\\w+ term_and_vote \\{\"term\":(\\d{1,18}),\"voted_for\":(?:null|\"(\\w*)\")}");
    public static final Pattern SAVED_SNAPSHOT =
            Pattern.compile("\\w+ snapshot \\{\"last_included_index\":(\\d{1,18}),\"last_included_term\":(\\d{1,18}),");

    /** An assertion in {@code putEntry} can end a run before the log's own method is reached. */
    static final Pattern STORES_ENTRY = Pattern.compile(".*(RaftLog\\.put|\\.putEntry)\\(JL[^;]*Entry;\\)V");

    static final Set<String> TERM_LOOKUPS = Set.of("matches", "termAt");
    static final Pattern APPLIES_COMMAND = Pattern.compile(".*GroupNode\\.applyCommand\\(L[^;]*;\\)V");

    /** Runs a command's handler, and returns its reply. */
    static final String HANDLER_CALL = "CommandHandlers.apply";

    /** A workspace keeps the {@code GroupNode} that it was given, whose {@code applyCommand} may call a handler itself. */
    static final String DIRECT_HANDLER_CALL = "java/util/function/Function.apply";

    /** Code with any of these classes may build on a starter. */
    static final List<Starter> TYPICAL_CLASSES = List.of(REQUEST_VOTE, REQUEST_VOTE_REPLY, ROLE, RAFT_LOG);

    private static final List<Starter> WATCHED_FIELDS = List.of(
            CURRENT_TERM,
            VOTED_FOR,
            ROLE,
            LEADER,
            COMMIT_INDEX,
            LOG,
            LAST_INCLUDED_INDEX,
            LAST_INCLUDED_TERM,
            ENTRIES,
            SNAPSHOT);

    private static final Pattern MATCH_INDEX_FIELD =
            Pattern.compile("match(ed)?(Index(es)?|Indices|Idx)?(Of|Map|By\\w+)?");
    private static final Map<String, Starter> BY_JSON = new HashMap<>();

    static {
        for (Starter name : values()) {
            BY_JSON.put(name.json, name);
        }
    }

    /** The types that a field may have. An {@code AtomicLong} is no number, because it changes without an assignment. */
    private enum Kind {
        NUMBER(long.class, int.class, Long.class, Integer.class),
        BOOLEAN(boolean.class, Boolean.class),
        TEXT(String.class),
        LIST(List.class),
        MAP(Map.class),
        OBJECT(Object.class);

        private final List<Class<?>> types;

        Kind(Class<?>... types) {
            this.types = List.of(types);
        }
    }

    private final Kind kind;
    private final String json;
    private final String className;
    private final String member;

    Starter() {
        this(Kind.OBJECT);
    }

    Starter(Kind kind) {
        this.kind = kind;
        this.json = name().toLowerCase(Locale.ROOT);
        this.className = classNameOf(json);
        this.member = json.charAt(0) + className.substring(1);
    }

    /** Returns the name of a message or a command with this type, or {@link #UNKNOWN}. */
    public static Starter ofType(String type) {
        return BY_JSON.getOrDefault(type, UNKNOWN);
    }

    /** Returns {@code CommitAtOnce} for {@code commit_at_once}. */
    public static String classNameOf(String type) {
        return Stream.of(type.split("_"))
                .filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    /** Whether this is one of the usual names for a leader's {@code matchIndex}, or for a collection of them. */
    public static boolean isMatchIndex(String field) {
        return MATCH_INDEX_FIELD.matcher(field).matches();
    }

    /** Returns the name of a field whose assignments are steps. */
    static Optional<Starter> watched(String field) {
        return WATCHED_FIELDS.stream().filter(name -> name.member.equals(field)).findFirst();
    }

    public String json() {
        return json;
    }

    public String className() {
        return className;
    }

    /** Returns the spelling of a field or a method. */
    public String member() {
        return member;
    }

    /** Whether the judge can read a field of this name that has this type. */
    public boolean mayHave(Class<?> type) {
        return kind.types.stream().anyMatch(known -> known.isAssignableFrom(type));
    }
}
