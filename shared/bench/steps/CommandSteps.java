package bench.steps;

import bench.steps.Violation.Frame;
import bench.steps.Violation.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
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
        this.story = referee.story();
    }

    private static List<ShardState> shardsOf(Replica node) {
        return ShardState.allOf(node.fields());
    }

    private static List<ShardState.Summary> summariesOf(List<ShardState> shards) {
        return shards.stream().map(ShardState::summary).toList();
    }

    private static int groupOf(Replica node) {
        return node.fields().call("group").as(Integer.class);
    }

    /** Called when a node has started, or may have installed a snapshot. */
    void restored(Replica node, NodeTask task) {
        List<ShardState> shards = shardsOf(node);
        if (!summaries.containsKey(node.group())) {
            summaries.put(node.group(), new TreeMap<>(Map.of(0L, summariesOf(shards))));
            shards.stream()
                    .filter(ShardState::isOwned)
                    .forEach(shard -> ownerships.get(shard.number()).takenOverBy(groupOf(node)));
            if (!Starter.COMMAND_TYPES.containsAll(
                    node.fields().map("commandHandlers").keySet())) {
                referee.doWithout(Starter.COMMANDS, "have commands of their own");
            }
            if (!Starter.STATE_PARTS.containsAll(node.fields().map("stateParts").keySet())) {
                referee.doWithout(Starter.UPDATES, "replicate further state");
            }
        }
        compare(node, shards, node.lastApplied(), task);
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
        if (story.isKept() && node.fields().map("commandHandlers").containsKey(task.type())) {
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
        Reflected operation = command.get("operation");
        running = new Running();
        running.node = node;
        running.type = operation.text("name");
        running.request = new Reflected(operation.list("arguments").getFirst()).as(JsonNode.class);
        running.before =
                concernedBy(running, shards).stream().map(ShardState::copy).toList();
    }

    private static List<ShardState> concernedBy(Running command, List<ShardState> shards) {
        JsonNode named = (command.request.has("next") ? command.request.path("next") : command.request).path("shard");
        int shard = named.asInt(-1);
        boolean namesOne = Starter.COMMAND_TYPES.contains(command.type) && shard >= 0 && shard < shards.size();
        return namesOne ? List.of(shards.get(shard)) : shards;
    }

    /** Finds the line at which the command first changed its shard. */
    void changedMap() {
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
        if (running == null || !invariant.startsWith("decision on ") || !(value instanceof Enum<?> decision)) {
            return;
        }
        String id = running.request.path("id").asString("");
        if (transactions.attempt(id).isDecided()
                && !transactions.attempt(id).decision().equals(decision.name())) {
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
                    recordNames.computeIfAbsent(command.type, CommandSteps::recordName),
                    command.request,
                    command.reply,
                    before,
                    after.get(shard),
                    ownerships.get(shard),
                    transactions);
            if (!Starter.COMMAND_TYPES.contains(command.type)
                    && (step.changesData() || step.takesOver() || step.freezes())) {
                referee.doWithout(Starter.UPDATES, "change shards with " + step.name());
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

    private static String recordName(String type) {
        var name = new StringBuilder();
        for (String word : type.split("_")) {
            name.append(word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return name.toString();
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
