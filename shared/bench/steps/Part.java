package bench.steps;

import bench.source.Starter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The parts of the starters that a correct node may replace. A rule that assumes such a part then no longer applies.
 *
 * <p>Each part names the stages that have it, and what a node must declare for the judge to recognise it. Other
 * differences show only during a run.
 */
enum Part {
    /** Every rule assumes this part. */
    TERM("8.|9.", node -> node.field(Starter.CURRENT_TERM)),
    VOTE("8.|9.", node -> node.field(Starter.VOTED_FOR)),
    ROLE("8.|9.", node -> node.field(Starter.ROLE).requireConstant(Starter.LEADER)),
    KNOWN_LEADER("8.|9.", node -> node.field(Starter.LEADER)),
    VOTE_MESSAGES("8.|9.", node -> {
        node.notice(Starter.REQUEST_VOTE).require(Starter.TERM);
        node.notice(Starter.REQUEST_VOTE_REPLY).require(Starter.TERM, Starter.VOTE_GRANTED);
    }),
    HEARTBEATS("8a", node -> node.notice(Starter.HEARTBEAT).require(Starter.TERM)),
    /** The nodes send only the starter's messages. Most rules can do without this part: see {@link Hearsay}. */
    MESSAGES("8.|9.", _ -> {}),
    CANDIDATE_LOG(
            "8[b-e]|9.",
            node -> node.notice(Starter.REQUEST_VOTE).require(Starter.LAST_LOG_INDEX, Starter.LAST_LOG_TERM)),
    LOG("8[b-e]|9.", node -> {
        node.field(Starter.LOG).require(Starter.LAST_INCLUDED_INDEX, Starter.LAST_INCLUDED_TERM);
        Shape entry = node.field(Starter.LOG).field(Starter.ENTRIES);
        entry.require(Starter.TERM);
        entry.field(Starter.COMMAND).require(Starter.SESSION, Starter.SEQUENCE);
    }),
    COMMIT_INDEX("8[b-e]|9.", node -> node.field(Starter.COMMIT_INDEX)),
    LAST_APPLIED("8[b-e]|9.", node -> node.field(Starter.LAST_APPLIED)),
    APPENDS("8[b-e]|9.", node -> {
        node.notice(Starter.APPEND_ENTRIES).require(Starter.TERM, Starter.PREV_LOG_INDEX);
        node.notice(Starter.APPEND_ENTRIES).field(Starter.ENTRIES).require(Starter.TERM);
    }),
    ACKNOWLEDGEMENTS(
            "8[b-e]|9.",
            node -> node.notice(Starter.APPEND_ENTRIES_REPLY)
                    .require(Starter.TERM, Starter.SUCCESS, Starter.MATCH_INDEX)),
    MATCH_INDEX("8[b-e]|9.", node -> MatchIndexes.of(node.type())),
    /** All durable state is in the starter's file, in the starter's records. */
    FILE("8[c-e]|9.", node -> node.field(Starter.WAL)),
    SNAPSHOT("8[de]|9.", node -> node.field(Starter.SNAPSHOT).require(Starter.LAST_INCLUDED_INDEX)),
    SNAPSHOT_SESSIONS("8[de]|9.", node -> {
        Shape table = node.field(Starter.SESSIONS).field(Starter.LATEST_BY_SESSION);
        node.field(Starter.SNAPSHOT).field(Starter.SESSIONS).requireMapOf(String.class, table.type());
    }),
    SNAPSHOT_MESSAGES("8[de]|9.", node -> node.notice(Starter.INSTALL_SNAPSHOT).require(Starter.TERM)),
    /** A configuration is one list of members, in a command. */
    CONFIGURATIONS(
            "8e",
            node -> {
                Shape entry = node.field(Starter.LOG).field(Starter.ENTRIES);
                entry.requireOnly(Starter.TERM, Starter.COMMAND);
                entry.field(Starter.COMMAND).field(Starter.OPERATION).require(Starter.NAME, Starter.ARGUMENTS);
            },
            ROLE,
            LOG,
            COMMIT_INDEX),
    /** Every rule of stage 9 assumes this part. */
    SHARDS(
            "9.",
            node -> {
                node.superclass(Starter.GROUP_NODE).method(Starter.APPLY_COMMAND);
                Shape shard = node.field(Starter.SHARDS);
                shard.requireMapOf(Integer.class, Object.class);
                shard.field(Starter.STORE).require(Starter.VALUES);
                shard.field(Starter.SESSIONS).field(Starter.LATEST_BY_SESSION).require(Starter.SEQUENCE);
            },
            LAST_APPLIED),
    EXECUTIONS("9.", node -> {
        node.record(Starter.EXECUTE).require(Starter.SHARD);
        node.record(Starter.EXECUTE).reply().requireOnlyAResult();
    }),
    MOVES("9[bc]", node -> {
        node.method(Starter.CONFIGURATION_OF).require(Starter.NUMBER);
        for (Starter command : List.of(Starter.FREEZE, Starter.INSTALL, Starter.DELETE)) {
            node.record(command).field(Starter.NEXT).require(Starter.SHARD, Starter.NUMBER);
        }
    }),
    /** A frozen shard stays among the others until it is deleted. */
    FROZEN_SHARDS("9[bc]", _ -> {}),
    TRANSACTIONS("9c", Part::requireTransactions),
    /** The groups apply only the starter's commands. */
    COMMANDS("9.", _ -> {}),
    /** Only the starter's commands change replicated state. Any others only read it. */
    UPDATES("9.", _ -> {});

    private static final ClassValue<Map<Part, String>> DIFFERENCES = new ClassValue<>() {
        @Override
        protected Map<Part, String> computeValue(Class<?> node) {
            var differences = new EnumMap<Part, String>(Part.class);
            for (Part part : values()) {
                try {
                    part.declarations.accept(Shape.ofNode(node));
                } catch (NotTheStarter difference) {
                    differences.put(part, difference.getMessage());
                }
            }
            return differences;
        }
    };

    private final Pattern stages;
    private final Consumer<Shape> declarations;
    private final List<Part> foundations;

    Part(String stages, Consumer<Shape> declarations, Part... foundations) {
        this.stages = Pattern.compile(stages);
        this.declarations = declarations;
        this.foundations = List.of(foundations);
    }

    private static void requireTransactions(Shape node) {
        Shape shard = node.field(Starter.SHARDS);
        shard.field(Starter.PREPARED).requireMapOf(String.class, Object.class);
        shard.field(Starter.DECISIONS).requireMapOf(String.class, Object.class);
        shard.field(Starter.DECISIONS).requireConstantOrOpposite(Starter.COMMIT);
        node.record(Starter.DECIDE).require(Starter.SHARD, Starter.ID);
        requireTransactionIn(node.record(Starter.PREPARE));
        node.record(Starter.PREPARE).reply().require(Starter.YES);
        node.findRecord(Starter.COMMIT_AT_ONCE).ifPresent(shortcut -> {
            requireTransactionIn(shortcut);
            shortcut.reply().requireOnlyAResult();
        });
    }

    private static void requireTransactionIn(Shape command) {
        command.require(Starter.SHARD);
        command.field(Starter.TRANSACTION).require(Starter.ID, Starter.STEPS);
    }

    /** Returns the parts that a node's class does not declare, each with a reason that continues "the nodes". */
    static Map<Part, String> missingFrom(Class<?> node) {
        return DIFFERENCES.get(node);
    }

    /** Returns the part that one of Raft's messages belongs to. */
    static Optional<Part> ofMessage(Starter type) {
        return switch (type) {
            case REQUEST_VOTE, REQUEST_VOTE_REPLY -> Optional.of(VOTE_MESSAGES);
            case HEARTBEAT -> Optional.of(HEARTBEATS);
            case APPEND_ENTRIES -> Optional.of(APPENDS);
            case APPEND_ENTRIES_REPLY -> Optional.of(ACKNOWLEDGEMENTS);
            case INSTALL_SNAPSHOT -> Optional.of(SNAPSHOT_MESSAGES);
            default -> Optional.empty();
        };
    }

    /** Returns the part that one of a group's commands belongs to. */
    static Optional<Part> ofCommand(Starter type) {
        return switch (type) {
            case EXECUTE -> Optional.of(EXECUTIONS);
            case LOCATE, FREEZE, INSTALL, DELETE -> Optional.of(MOVES);
            case PREPARE, DECIDE, COMMIT_AT_ONCE -> Optional.of(TRANSACTIONS);
            default -> Optional.empty();
        };
    }

    boolean isIn(String stage) {
        return stages.matcher(stage).matches();
    }

    boolean buildsOn(Part other) {
        return foundations.contains(other);
    }
}
