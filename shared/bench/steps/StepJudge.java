package bench.steps;

import bench.source.Starter;
import bench.source.StepHooks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import node.Node;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.NodeObserver;

/**
 * Watches the nodes of one simulated run, and finds the first step that breaks a rule of their stage.
 *
 * <p>It finds fields and messages by the starter's names, and without {@code currentTerm} no rule applies. A node may
 * keep {@code matchIndex} in a map, a list, an array or an object for each follower. It may add the paper's
 * {@code candidateId}, and {@linkplain Hearsay messages of its own}.
 */
public final class StepJudge implements NodeObserver {
    private record Watched(
            Replica node,
            FieldSteps fields,
            EntrySteps entries,
            RemovalSteps removals,
            MessageSteps messages,
            Optional<MatchIndexSteps> matchIndexes) {}

    private static final class Incarnation {
        private final Node node;
        private Watched watched;
        private boolean hasCrashed;

        Incarnation(Node node) {
            this.node = node;
        }
    }

    private final Engine engine;
    private final String stage;
    private final Set<String> firstNodes;
    private final Coverage coverage;
    private final Referee referee;
    private final Optional<CommandSteps> commands;
    private final Map<String, Incarnation> running = new HashMap<>();
    private final Map<String, Promises> promises = new HashMap<>();
    private final Map<Set<String>, Group> groups = new HashMap<>();

    /** The judge calls a few of the node's methods, whose own hooks must then do nothing. */
    private boolean isLooking;

    /** @param onViolation runs once, within the step that breaks a rule */
    public StepJudge(Engine engine, String stage, List<StepRule> rules, Runnable onViolation) {
        this.engine = engine;
        this.stage = stage;
        this.firstNodes = new TreeSet<>(engine.nodeIds());
        this.coverage = new Coverage(stage);
        this.referee = new Referee(rules, coverage, new Story(engine.recorder().isRecording()), onViolation);
        this.commands = stage.startsWith("9") ? Optional.of(new CommandSteps(referee)) : Optional.empty();
    }

    public Optional<Violation> violation() {
        return referee.violation();
    }

    /** Says which rules did not apply to these nodes, and why. */
    public Optional<String> remark() {
        return promises.isEmpty()
                ? Optional.of("the " + StepRule.NOT_APPLIED + ", because the judge cannot see into a process")
                : referee.remark();
    }

    @Override
    public void started(String id, Node node) {
        Part.missingFrom(node.getClass()).forEach(coverage::doWithout);
        running.put(id, new Incarnation(node));
        promises.computeIfAbsent(id, _ -> new Promises());
    }

    @Override
    public void crashed(String id) {
        Optional.ofNullable(running.remove(id)).ifPresent(incarnation -> incarnation.hasCrashed = true);
        if (referee.story().isKept()) {
            var crash = new NodeTask(id, Optional.empty(), coverage, engine.loop());
            referee.story()
                    .add(crash.note("crashes", Optional.empty()), List.of(Story.elections(id), Story.restorations(id)));
        }
    }

    /** A node knows its members only once its {@code init} has begun. */
    private Watched watch(String id) {
        var fields = new Reflected(running.get(id).node);
        var node = new Replica(
                id, fields, coverage, groups.computeIfAbsent(membersOf(fields), Group::new), promises.get(id));
        var fieldSteps = new FieldSteps(node, referee);
        var removals = new RemovalSteps(node, referee);
        return new Watched(
                node,
                fieldSteps,
                new EntrySteps(node, referee, fieldSteps, removals, stage.equals("8e")),
                removals,
                new MessageSteps(node, referee, fieldSteps),
                coverage.has(Part.MATCH_INDEX)
                        ? Optional.of(new MatchIndexSteps(
                                node,
                                referee,
                                fieldSteps,
                                MatchIndexes.of(fields.target().getClass())))
                        : Optional.empty());
    }

    /** A node may change its state in ways that call no hook. The judge's picture of it would then be wrong. */
    private void checkForUnseenChanges(Replica node) {
        if (!coverage.hasSeen(Part.TERM) && node.term() != node.fields().number(Starter.CURRENT_TERM)) {
            coverage.doWithout(Part.TERM, "change currentTerm in code that has none of the starter's classes");
        }
        if (node.hasUnseenEntries()) {
            coverage.doWithout(Part.LOG, "store entries without RaftLog.put");
        }
    }

    private Set<String> membersOf(Reflected node) {
        if (commands.isEmpty() && !node.has(Starter.COMMAND_HANDLERS)) {
            return firstNodes;
        }
        List<?> members = node.call(Starter.MEMBERS).as(List.class);
        return new TreeSet<>(members.stream().map(Object::toString).toList());
    }

    @Override
    public void run(String id, Optional<Envelope> message, Runnable code) {
        if (!referee.isActive()) {
            code.run();
            return;
        }
        var task = new NodeTask(id, message, coverage, engine.loop());
        var hooks = new TaskHooks(id, task);
        hooks.settleRemovals();
        if (task.handlesRaftMessage()) {
            hooks.look(node -> {
                node.messages().received(task);
                if (task.handles(Starter.APPEND_ENTRIES_REPLY)) {
                    node.matchIndexes().ifPresent(steps -> steps.received(task));
                }
            });
        }
        try {
            ScopedValue.where(StepHooks.LISTENER, hooks).run(code);
        } finally {
            hooks.applied();
        }
        hooks.ended();
    }

    @Override
    public void sent(Envelope message) {
        if (StepHooks.listener() instanceof TaskHooks hooks) {
            hooks.settleRemovals();
            hooks.look(node -> node.messages().sent(message, hooks.task));
            if (commands.isPresent() && message.involvesClient()) {
                hooks.lookAtShards((steps, _) -> steps.repliedToClient(message, hooks.task));
            }
        }
    }

    @Override
    public void declaring(String name, Object value) {
        if (StepHooks.listener() instanceof TaskHooks hooks) {
            hooks.look(node -> node.fields().declaring(name, value, hooks.task));
            hooks.lookAtShards((steps, _) -> steps.declaring(name, value, hooks.task));
        }
    }

    @Override
    public void replacing(String file, byte[] contents) {
        if (StepHooks.listener() instanceof TaskHooks hooks) {
            hooks.look(node -> {
                var replacement = new SavedState();
                replacement.read(contents);
                requireStarterFile(file, replacement);
                if (referee.story().isKept()) {
                    referee.story().add(hooks.task.note("replaces " + file, Optional.empty()), List.of());
                }
                referee.judge(new Step.FileReplaced(node.node(), replacement));
            });
        }
    }

    @Override
    public void saved(String id, String file, byte[] bytes, int offset) {
        if (referee.isActive()) {
            promises.get(id).saved(bytes, offset);
            requireStarterFile(file, promises.get(id).disk());
        }
    }

    private void requireStarterFile(String file, SavedState contents) {
        if (!file.equals(Starter.FILE)) {
            coverage.doWithout(Part.FILE, "save files of their own, such as " + file);
        }
        contents.otherRecord()
                .ifPresent(name -> coverage.doWithout(Part.FILE, "save " + name + " in a form of their own"));
    }

    /** Passes on what one task does, as long as its incarnation is up. */
    private final class TaskHooks implements StepHooks.Listener {
        private final String id;
        private final Incarnation incarnation;
        private final NodeTask task;

        TaskHooks(String id, NodeTask task) {
            this.id = id;
            this.incarnation = running.get(id);
            this.task = task;
        }

        void lookAtShards(BiConsumer<CommandSteps, Replica> action) {
            if (commands.isPresent()) {
                look(Part.SHARDS, node -> action.accept(commands.get(), node.node()));
            }
        }

        void look(Consumer<Watched> action) {
            look(Part.TERM, action);
        }

        /** If the action cannot read the node, the judge does without this part from then on. */
        void look(Part part, Consumer<Watched> action) {
            boolean isUp = !incarnation.hasCrashed
                    && incarnation.node.id() != null
                    && !engine.loop().isEnding();
            if (!isUp || isLooking || !referee.isActive() || !coverage.has(part)) {
                return;
            }
            isLooking = true;
            try {
                if (incarnation.watched == null) {
                    incarnation.watched = watch(id);
                }
                checkForUnseenChanges(incarnation.watched.node());
                action.accept(incarnation.watched);
            } catch (NotTheStarter difference) {
                coverage.doWithout(part, difference.getMessage());
            } finally {
                isLooking = false;
            }
        }

        void settleRemovals() {
            if (incarnation.watched != null && !incarnation.watched.removals().isSettled()) {
                look(Part.LOG, node -> node.removals().settle(task));
            }
        }

        void ended() {
            settleRemovals();
            Watched watched = incarnation.watched;
            if (watched != null && watched.fields().isSettled() && !task.mayRestoreSnapshot()) {
                return;
            }
            look(node -> node.fields().ended(task));
            if (task.mayRestoreSnapshot()) {
                lookAtShards((steps, node) -> steps.restored(node, task));
            }
        }

        @Override
        public void assigned(Starter field, Object value) {
            coverage.saw(Part.TERM); // Any hook shows that the code has them all.
            Watched watched = incarnation.watched;
            if (watched == null || !watched.fields().isKnown(field, value)) {
                removing(); // The node may have assigned a shorter list.
                look(node -> node.fields().assigned(field, task));
                removing();
            }
        }

        @Override
        public void removing() {
            if (incarnation.watched != null && coverage.has(Part.LOG)) {
                incarnation.watched.removals().compare(task);
            }
        }

        @Override
        public void storing(long index, Object entry) {
            if (task.isNewEntry(index, entry)) {
                look(Part.LOG, node -> node.entries().storing(index, new Reflected(entry), task));
                lookAtShards((steps, node) -> steps.storing(node, index, task));
            }
        }

        @Override
        public void changedContainer() {
            if (task.handles(Starter.APPEND_ENTRIES_REPLY)) {
                look(node -> node.matchIndexes().ifPresent(steps -> steps.mayHaveChanged(task)));
            }
            if (referee.story().isKept()) {
                lookAtShards((steps, _) -> steps.changedContainer());
            }
        }

        @Override
        public void applying(Object command) {
            lookAtShards((steps, node) -> steps.applying(node, new Reflected(command), task));
        }

        @Override
        public void replied(Object reply) {
            commands.ifPresent(steps -> steps.replied(new Reflected(reply)));
        }

        @Override
        public void applied() {
            if (commands.isPresent() && commands.get().isApplying()) {
                lookAtShards((steps, _) -> steps.applied(task));
            }
        }
    }
}
