//SOURCES ../8d.java
//SOURCES ../raft/CommandHandlers.java
//SOURCES ../raft/StateParts.java

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import node.Condition;
import node.Invariants;
import node.Json;
import node.Loop;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.POJONode;

/**
 * The Raft of stage 8 as a part. The nodes form groups of three, and each group replicates a state machine of its own.
 *
 * <p>A group then acts like one node that never loses its state. {@link #onCommand} is its {@code on}, and {@link #call}
 * is its {@code rpc}. As with any request, a command may be applied late, more than once, or not at all.
 */
abstract class GroupNode extends SnapshotNode {
    private static final int GROUP_SIZE = 3;

    /** A leader that gives up on an entry only invites another copy, so it waits as long as any client does. */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);

    /** A command's session is this text and the term. */
    private static final String SESSION_PREFIX = "term ";

    /** These hold across all groups. Those in {@code invariants} hold within this node's group. */
    final Invariants clusterInvariants = new Invariants(this);

    private final CommandHandlers commandHandlers;
    private final StateParts stateParts;
    private final Map<Command, Loop.Await<Result>> awaitedResults = new HashMap<>();

    /** By group, the position among its members of the one that last replied as its leader. */
    private final Map<Integer, Integer> knownLeaders = new HashMap<>();

    private final Condition attemptEnded = new Condition(this);

    GroupNode() {
        var state = new GroupState();
        super(state);
        state.afterRestore = this::showState;
        stateParts = state.parts;
        commandHandlers = state.handlers;
        commandHandlers.runOn(this, () -> lastApplied);
        on(Read.class, request -> new ReadOk(read(request.key())));
        on(Write.class, request -> {
            execute(Operation.of("write", request.key(), request.value()));
            return new WriteOk();
        });
        on(Cas.class, request -> {
            execute(Operation.of("cas", request.key(), request.from(), request.to()));
            return new CasOk();
        });
        whenInitialised(() -> {
            commandHandlers.requireReadable(
                    log, command -> isOfGroup(command) ? Optional.of(command.operation()) : Optional.empty());
            invariants = clusterInvariants.within("group " + group());
            hints.label("group", Integer.toString(group()));
            showState();
        });
    }

    int groupCount() {
        return Math.max(1, nodes().size() / GROUP_SIZE);
    }

    /** Returns the number of this node's group. Nodes that are left over join the last group. */
    int group() {
        return Math.min(nodes().indexOf(id()) / GROUP_SIZE, groupCount() - 1);
    }

    List<String> membersOf(int group) {
        int end = group == groupCount() - 1 ? nodes().size() : (group + 1) * GROUP_SIZE;
        return nodes().subList(group * GROUP_SIZE, end);
    }

    // tag::members[]
    @Override
    List<String> members() {
        return membersOf(group());
    }
    // end::members[]

    /**
     * Declares a command of the state machine. Every member runs {@code handler} when the command is committed, and
     * again when it replays its log. So the handler must depend only on the command and the replicated state, and must
     * not send or await. It may refuse the command with an {@link RpcError}, which the caller gets.
     */
    <C extends Record & Request<R>, R extends Record> void onCommand(Class<C> type, Function<C, R> handler) {
        commandHandlers.add(type, handler);
        Function<C, R> commit = this::commit;
        on(type, commit);
    }

    /** Declares replicated state. A field that commands change must be in a snapshot, or a restart loses it. */
    <S extends Record> void keepInSnapshots(Class<S> type, Supplier<S> save, Consumer<S> restore) {
        stateParts.add(Json.typeOf(type), type, save, restore);
    }

    /** The attempts of one {@link #call}. */
    private static final class Attempts<R> {
        /** The members that have been asked, and have neither replied nor timed out. */
        final Set<String> open = new HashSet<>();

        /** Returns the leader's reply, or throws its refusal. It is null until one of them has arrived. */
        Supplier<R> outcome;
    }

    /**
     * Has a group commit and apply a command, and awaits the reply. It asks each member at most once, to find the
     * leader. A silent member may be a slow leader, so its attempt stays open while the next member is asked.
     *
     * @throws RpcError the handler's refusal, or {@code TIMEOUT} if no leader replied. In both cases, another copy of
     *     the command may have been applied, or may be applied later.
     */
    <C extends Record & Request<R>, R extends Record> R call(int group, C command) {
        List<String> members = membersOf(group);
        int first = knownLeaders.getOrDefault(group, 0);
        var attempts = new Attempts<R>();
        for (int i = 0; i < members.size() && attempts.outcome == null; i++) {
            String member = members.get((first + i) % members.size());
            attempts.open.add(member);
            go(() -> attempt(group, member, command, attempts));
            attemptEnded.await(() -> attempts.outcome != null || !attempts.open.contains(member), ATTEMPT_TIMEOUT);
        }
        attemptEnded.await(() -> attempts.outcome != null || attempts.open.isEmpty());
        if (attempts.outcome == null) {
            throw new RpcError(RpcError.TIMEOUT, "no leader of group " + group + " replied");
        }
        return attempts.outcome.get();
    }

    /** The kernel chooses the timeout, which grows when this member's replies take longer. */
    private <C extends Record & Request<R>, R extends Record> void attempt(
            int group, String member, C command, Attempts<R> attempts) {
        try {
            R reply = rpc(member, command);
            knownLeaders.put(group, membersOf(group).indexOf(member));
            attempts.outcome = () -> reply;
        } catch (RpcError e) {
            if (e.code() != RpcError.TIMEOUT && e.code() != RpcError.TEMPORARILY_UNAVAILABLE) {
                knownLeaders.put(group, membersOf(group).indexOf(member));
                attempts.outcome = () -> {
                    throw e;
                };
            }
        }
        attempts.open.remove(member);
        attemptEnded.signalAll();
    }

    /** Runs a task in the background. If a request fails, the task ends, so something else must try again. */
    void tryInBackground(Runnable task) {
        go(() -> {
            try {
                task.run();
            } catch (RpcError e) {
                log("a background task gave up: " + e.getMessage());
            }
        });
    }

    /** Called whenever the replicated state may have changed, to label this node in the cluster view. */
    abstract void showState();

    /** The term and the index identify the command, because the next leader may put another one at that index. */
    @SuppressWarnings("unchecked") // onCommand has checked that the handler of a C returns an R.
    private <C extends Record & Request<R>, R extends Record> R commit(C request) {
        if (role != Role.LEADER) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " is not the leader");
        }
        requireRoomInLog();
        Operation operation = CommandHandlers.toOperation(request);
        var command = new Command(SESSION_PREFIX + currentTerm, log.lastIndex() + 1, operation);

        Loop.Await<Result> result = promise();
        awaitedResults.put(command, result);
        append(new RaftLog.Entry(currentTerm, Optional.of(command)));
        if (!applied.await(() -> !awaitedResults.containsKey(command), COMMIT_TIMEOUT)) {
            awaitedResults.remove(command);
            throw new RpcError(RpcError.TIMEOUT, "not committed yet");
        }
        return (R) ((POJONode) result.get().valueOrThrow()).getPojo();
    }

    /** A group has no key-value store, so a subclass must route {@code read}, {@code write} and {@code cas}. */
    @Override
    JsonNode execute(Operation operation) {
        throw new RpcError(RpcError.NOT_SUPPORTED, "no handler for type \"" + operation.name() + "\"");
    }

    @Override
    void applyCommand(Command command) {
        if (!isOfGroup(command)) {
            return;
        }
        Result result = stateMachine.apply(command.operation());
        Optional.ofNullable(awaitedResults.remove(command)).ifPresent(caller -> caller.complete(result));
        showState();
    }

    /** A stored log may have these requests of stage 8. They never had an effect on a group. */
    private static boolean isOfGroup(Command command) {
        return !List.of("read", "write", "cas").contains(command.operation().name());
    }

    /** A group's state machine: the handlers of its commands, and the fields that they change. */
    private static final class GroupState implements StateMachine {
        private final CommandHandlers handlers = new CommandHandlers();
        private final StateParts parts = new StateParts();
        private Runnable afterRestore;

        /** A result is neither stored nor sent, so it holds the reply itself, and not its JSON. */
        @Override
        public Result apply(Operation operation) {
            try {
                return new Result(Result.Outcome.OK, new POJONode(handlers.apply(operation)));
            } catch (RpcError refusal) {
                return Result.refusal(refusal.code(), refusal.getMessage());
            } catch (StackOverflowError e) {
                throw CommandHandlers.failureOfThisJvm(operation, e);
            }
        }

        /** A snapshot replaces the log, so its text must read back equal. */
        @Override
        public String save() {
            Map<String, Record> records = parts.records();
            String text = StateParts.toText(records);
            Map<String, Record> readBack = parts.readBack(text);
            // Each test can raise a false alarm: the first for an array, and the second for a reordered set.
            if (!readBack.equals(records) && !StateParts.toText(readBack).equals(text)) {
                throw StateParts.unsavable("it changes when it is read back");
            }
            return text;
        }

        @Override
        public void restore(String saved) {
            parts.restore(saved);
            afterRestore.run();
        }
    }
}
