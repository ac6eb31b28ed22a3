package bench.steps;

import bench.source.Starter;
import bench.steps.Violation.Frame;
import bench.steps.Violation.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import node.RpcError;
import sim.engine.Envelope;
import tools.jackson.databind.JsonNode;

/** Turns the commands that the groups of stage 9 apply, and their replies to clients, into steps. */
final class CommandSteps {
    /** The command that a member is applying as the first of its group. A handler does not await, so there is one. */
    private static final class Running {
        private Replica node;
        private String type;
        private JsonNode request;
        private List<ShardState> before;
        private Optional<Reflected> reply = Optional.empty();
        private List<Frame> firstChange = List.of();
    }

    private record Proposal(Group group, long index) {}

    private final Referee referee;
    private final Coverage coverage;
    private final Story story;
    private final Transactions transactions = new Transactions();
    private final List<Ownership> ownerships =
            Stream.generate(Ownership::new).limit(ShardState.COUNT).toList();

    /** For each group, its shards after each command, by the command's index. */
    private final Map<Group, NavigableMap<Long, List<ShardState.Summary>>> summaries = new HashMap<>();

    /** The request from which a leader last made the entry at an index. Only the story needs it. */
    private final Map<Proposal, Envelope> requests = new HashMap<>();

    private final Map<String, String> recordNames = new HashMap<>();
    private Running running;

    CommandSteps(Referee referee) {
        this.referee = referee;
        this.coverage = referee.coverage();
        this.story = referee.story();
    }

    private List<ShardState> shardsOf(Replica node) {
        return ShardState.allOf(node.fields(), coverage);
    }

    private static List<ShardState.Summary> summariesOf(List<ShardState> shards) {
        return shards.stream().map(ShardState::summary).toList();
    }

    private static int groupOf(Replica node) {
        return node.fields().call(Starter.GROUP).as(Integer.class);
    }

    /** Called when a node has started, or may have installed a snapshot. */
    void restored(Replica node, NodeTask task) {
        List<ShardState> shards = shardsOf(node);
        if (!summaries.containsKey(node.group())) {
            summaries.put(node.group(), new TreeMap<>(Map.of(0L, summariesOf(shards))));
            shards.stream()
                    .filter(ShardState::isOwned)
                    .forEach(shard -> ownerships.get(shard.number()).takenOverBy(groupOf(node)));
            firstUnknown(node.fields().map(Starter.COMMAND_HANDLERS), CommandSteps::isStarterCommand)
                    .ifPresent(
                            name -> coverage.doWithout(Part.COMMANDS, "have commands of their own, such as " + name));
            firstUnknown(node.fields().map(Starter.STATE_PARTS), Starter.SAVED_STATE_PARTS::contains)
                    .ifPresent(name -> coverage.doWithout(Part.UPDATES, "replicate further state in " + name));
        }
        compare(node, shards, node.lastApplied(), task);
    }

    private static Optional<String> firstUnknown(Map<?, ?> byType, Predicate<String> isKnown) {
        return byType.keySet().stream()
                .map(Object::toString)
                .filter(isKnown.negate())
                .sorted()
                .findFirst()
                .map(Starter::classNameOf);
    }

    private static boolean isStarterCommand(String type) {
        return Part.ofCommand(Starter.ofType(type)).isPresent();
    }

    private void compare(Replica node, List<ShardState> shards, long index, NodeTask task) {
        List<ShardState.Summary> first =
                summaries.get(node.group()).floorEntry(index).getValue();
        if (story.isKept()) {
            story.add(task.note("is at index " + index, Optional.empty()), List.of());
        }
        for (ShardState shard : shards) {
            referee.judge(new Step.ShardCompared(node, shard.number(), shard.summary(), first.get(shard.number())));
        }
    }

    void storing(Replica node, long index, NodeTask task) {
        if (story.isKept() && node.fields().map(Starter.COMMAND_HANDLERS).containsKey(task.type())) {
            requests.put(new Proposal(node.group(), index), task.envelope());
        }
    }

    /** The other members are compared when they restore a snapshot, and when they come to be first. */
    void applying(Replica node, Reflected command, NodeTask task) {
        if (node.lastApplied() <= summaries.get(node.group()).lastKey()) {
            return;
        }
        List<ShardState> shards = shardsOf(node);
        compare(node, shards, node.lastApplied() - 1, task);
        Reflected operation = command.get(Starter.OPERATION);
        running = new Running();
        running.node = node;
        running.type = operation.text(Starter.NAME);
        running.request = new Reflected(operation.list(Starter.ARGUMENTS).getFirst()).as(JsonNode.class);
        running.before =
                concernedBy(running, shards).stream().map(ShardState::copy).toList();
    }

    private List<ShardState> concernedBy(Running command, List<ShardState> shards) {
        JsonNode named = (command.request.has(Starter.NEXT.json())
                        ? command.request.path(Starter.NEXT.json())
                        : command.request)
                .path(Starter.SHARD.json());
        int shard = named.asInt(-1);
        boolean namesOne = coverage.command(command.type) != Starter.UNKNOWN && shard >= 0 && shard < shards.size();
        return namesOne ? List.of(shards.get(shard)) : shards;
    }

    /** Finds the line at which the command first changed its shard. */
    void changedContainer() {
        if (running == null || !running.firstChange.isEmpty()) {
            return;
        }
        for (ShardState before : running.before) {
            ShardState now = shardsOf(running.node).get(before.number());
            if (now.move() != before.move()
                    || !now.differences(before).isEmpty()
                    || !now.decisions().equals(before.decisions())) {
                running.firstChange = Story.stack();
            }
        }
    }

    /** A node may declare a decision just before it stores it. A contradiction would end the run there, unexplained. */
    void declaring(String invariant, Object value, NodeTask task) {
        if (running == null
                || !invariant.startsWith(Starter.DECISION_INVARIANT)
                || !(value instanceof Enum<?> decision)) {
            return;
        }
        String id = running.request.path(Starter.ID.json()).asString("");
        if (transactions.attempt(id).isDecided()
                && !transactions.attempt(id).decision().equalsIgnoreCase(decision.name())) {
            judge(
                    running,
                    shardsOf(running.node).stream()
                            .map(shard -> shard.deciding(id, decision))
                            .toList(),
                    task);
        }
    }

    void replied(Reflected reply) {
        if (running != null) {
            running.reply = Optional.of(reply);
        }
    }

    boolean isApplying() {
        return running != null;
    }

    /** Also called when a task ends, because one of the node's own invariants may have cut a command short. */
    void applied(NodeTask task) {
        Running command = running;
        running = null;
        Replica node = command.node;
        List<ShardState> after = shardsOf(node);
        summaries.get(node.group()).put(node.lastApplied(), summariesOf(after));
        judge(command, after, task);
    }

    private void judge(Running command, List<ShardState> after, NodeTask task) {
        for (ShardState before : command.before) {
            int shard = before.number();
            var step = new AppliedCommand(
                    groupOf(command.node),
                    recordNames.computeIfAbsent(command.type, Starter::classNameOf),
                    coverage.command(command.type),
                    command.request,
                    command.reply,
                    before,
                    after.get(shard),
                    ownerships.get(shard),
                    transactions);
            if (!isStarterCommand(command.type) && (step.changesData() || step.takesOver() || step.freezes())) {
                coverage.doWithout(Part.UPDATES, "change shards with " + step.name());
            }
            if (step.freezes()
                    && step.after().values().isEmpty()
                    && !before.values().isEmpty()) {
                coverage.expect(Part.FROZEN_SHARDS, "do not keep a frozen shard in the field shards");
            }
            step.attempt().includes(step.steps());
            if (story.isKept()) {
                note(step, command, task);
            }
            if (step.votesYes()) {
                step.attempt().votedYes(shard); // first, because the last vote may decide at once
            }
            referee.judge(step);
            remember(step, task);
        }
    }

    private void note(AppliedCommand step, Running command, NodeTask task) {
        var topics = new ArrayList<String>();
        if (step.changesData() || step.takesOver() || step.freezes()) {
            topics.add(Story.shard(step.shard()));
            topics.add(step.isPartOfMove() ? Story.moves(step.shard()) : Story.transaction(step.id()));
        } else if (step.reply().isPresent() && !step.attempt().isDecided()) {
            topics.add(Story.transaction(step.id()));
        }
        Optional<Envelope> request =
                Optional.ofNullable(requests.get(new Proposal(command.node.group(), command.node.lastApplied())));
        story.add(
                new Note(
                        task.nowNanos(),
                        "group " + step.group(),
                        request,
                        Optional.of(step.describe()),
                        step.effect(),
                        Optional.empty(),
                        command.firstChange),
                topics);
    }

    private static void remember(AppliedCommand step, NodeTask task) {
        if (step.takesOver()) {
            step.ownership().takenOverBy(step.group());
        } else if (step.freezes()) {
            step.ownership().freeze(step.before(), task.nowNanos());
        }
        if (step.decides()) {
            step.attempt().decided(step.shard(), step.decision());
        }
        if (step.commitsAtOnce()) {
            step.attempt().committedAtOnce(step.steps());
        }
    }

    void repliedToClient(Envelope reply, NodeTask task) {
        String type = reply.message().type();
        if (story.isKept()) {
            story.add(task.note("replies " + type, Optional.of(reply)), List.of());
        }
        if (task.type().equals("move_shard") && type.equals("move_shard_ok")) {
            int shard = task.field("shard").asInt();
            int group = task.field("group").asInt();
            referee.judge(new Step.MoveConfirmed(
                    reply.src(),
                    shard,
                    group,
                    shard >= 0
                            && shard < ShardState.COUNT
                            && ownerships.get(shard).wasOwnedBy(group, task.startNanos())));
        } else if (task.type().equals("txn")) {
            boolean isSuccess = type.equals("txn_ok");
            boolean isRefusal =
                    RpcError.isDefinite(reply.message().body().path("code").asInt(RpcError.TIMEOUT));
            List<Transactions.Attempt> attempts = transactions.attemptsAt(task.field("txn"));
            if (!attempts.isEmpty() && (isSuccess || isRefusal)) {
                referee.judge(new Step.TransactionAnswered(reply.src(), task.field("txn"), isSuccess, attempts));
            }
        }
    }
}
