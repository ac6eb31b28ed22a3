package workshop.play;

import bench.check.Replay;
import bench.support.UserError;
import bench.workload.Options;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.SentMessage;
import sim.event.Event;
import sim.fault.Cut;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.NodeChange;
import sim.service.Services;

/**
 * Turns a command into a changed plan.
 *
 * @param latest the run that the user is looking at
 * @param nowNanos the cursor, counting from the end of set-up
 */
record Editor(Plan plan, Replay latest, Operations<?> operations, Options options, long nowNanos) {
    private static final long DELAY_NANOS = 1_000_000_000;
    private static final long COPY_DELAY_NANOS = 50_000_000;
    private static final Pattern NODE_ID = Pattern.compile("[^\\s,]+");

    /** @throws UserError if the command names something that does not exist */
    Plan apply(Command.Edit command) {
        return switch (command) {
            case Command.Advance _ -> plan;
            case Command.Request(String node, int client, String operation, String value) ->
                plan.with(new Action.Request(
                        nowNanos, thread(node(node), client), operations.accept(operation, value, plan, nowNanos)));
            case Command.Load(boolean on) -> plan.with(new Action.Load(nowNanos, on));
            case Command.Cut(String node, List<String> others) -> begin(Fault.PARTITION, cut(node(node), others));
            case Command.Heal(String node, List<String> others) -> plan.healing(nowNanos, List.of(node), others);
            case Command.Partition(String groups) ->
                plan.ending(nowNanos, Cut.class::isInstance)
                        .with(new Action.BeginFault(nowNanos, Fault.PARTITION, partition(groups)));
            case Command.Isolate(List<String> nodes) -> begin(Fault.PARTITION, Cut.between(nodes, allBut(nodes)));
            case Command.Reconnect(List<String> nodes) -> reconnect(nodes);
            case Command.HealAll _ -> plan.ending(nowNanos, Cut.class::isInstance);
            case Command.Pause(String node) -> begin(Fault.PAUSE, new Effect.Pause(node(node)));
            case Command.Resume(String node) -> plan.ending(nowNanos, new Effect.Pause(node)::equals);
            case Command.Crash(String node) -> begin(Fault.CRASH, new Effect.Crash(node(node)));
            case Command.Restart(String node) ->
                plan.ending(nowNanos, effect -> effect.crashes(node) || effect.equals(new Effect.Pause(node)));
            case Command.Add _ -> change(NodeChange.Kind.ADD, freeId());
            case Command.Retire(String node) -> change(NodeChange.Kind.RETIRE, node(node));
            case Command.Wipe(String node) -> change(NodeChange.Kind.WIPE, node(node));
            case Command.FireTimer(String node, String timer) -> fire(node(node), timer);
            case Command.Deliver(int message) -> deliver(message);
            case Command.Drop(int message) -> changeDelays(message, delays -> delays.subList(0, delays.size() - 1));
            case Command.Delay(int message) ->
                changeDelays(message, delays -> withLast(delays, delays.getLast() + DELAY_NANOS));
            case Command.Duplicate(int message) ->
                changeDelays(message, delays -> List.of(delays.getFirst(), delays.getLast() + COPY_DELAY_NANOS));
            case Command.Remove(int action) -> remove(action);
            case Command.RemoveLater _ -> plan.without(action -> action.timeNanos() > nowNanos);
        };
    }

    /** Returns the ids of all nodes so far. A request may have added some, so the plan does not have them all. */
    private List<String> nodeIds() {
        Stream<String> added = latest.trace().events().stream()
                .takeWhile(event -> event.timeNanos() <= latest.traceNanos(nowNanos))
                .filter(Event.Began.class::isInstance)
                .map(Event.Began.class::cast)
                .map(began -> began.act().effect())
                .filter(NodeChange.class::isInstance)
                .map(NodeChange.class::cast)
                .filter(change -> change.kind() == NodeChange.Kind.ADD)
                .map(NodeChange::node);
        return Stream.concat(options.nodeIds().stream(), added).distinct().toList();
    }

    private String freeId() {
        var used = new HashSet<>(nodeIds());
        used.addAll(plan.faults().addedNodes());
        return IntStream.range(0, Session.MAX_NODES)
                .mapToObj(operations::newNodeId)
                .filter(id -> !used.contains(id))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        "A run can have at most " + Session.MAX_NODES + " nodes, retired ones included."));
    }

    private Plan change(NodeChange.Kind kind, String node) {
        return plan.with(new Action.InstantFault(nowNanos, Fault.CRASH, new NodeChange(kind, node)));
    }

    private List<String> allBut(List<String> nodes) {
        nodes.forEach(this::node);
        List<String> others =
                nodeIds().stream().filter(id -> !nodes.contains(id)).toList();
        if (nodes.isEmpty() || others.isEmpty()) {
            throw new UserError("A partition has two sides. Choose some of the nodes, but not all.");
        }
        return others;
    }

    private Plan reconnect(List<String> nodes) {
        List<String> others = allBut(nodes);
        Plan withoutIsolation = plan.ending(nowNanos, Cut.between(nodes, others)::equals);
        if (!withoutIsolation.equals(plan)) {
            return withoutIsolation;
        }
        return plan.healing(nowNanos, nodes, others);
    }

    private String node(String id) {
        if (!nodeIds().contains(id)) {
            throw new UserError("There is no node \"" + id + "\". The nodes are " + nodeIds() + ".");
        }
        return id;
    }

    private int thread(String node, int client) {
        int first = options.nodeIds().indexOf(node);
        long thread = first + (long) client * options.nodeCount();
        if (first < 0 || client < 0 || thread >= options.concurrency()) {
            throw new UserError(
                    node + " has no client " + (client + 1L) + " in this run. Choose another node or client.");
        }
        return (int) thread;
    }

    private Plan begin(Fault kind, Effect effect) {
        return plan.with(new Action.BeginFault(nowNanos, kind, effect));
    }

    private Cut cut(String node, List<String> others) {
        if (others.isEmpty() || others.contains(node)) {
            throw new UserError("A link joins two different servers. Choose another one than " + node + ".");
        }
        return Cut.between(
                List.of(node),
                others.stream()
                        .map(id -> Services.IDS.contains(id) ? id : node(id))
                        .toList());
    }

    private Cut partition(String text) {
        var groupOf = new HashMap<String, Integer>();
        String[] groups = text.split("\\|");
        for (int group = 0; group < groups.length; group++) {
            for (String id : NODE_ID.matcher(groups[group])
                    .results()
                    .map(MatchResult::group)
                    .toList()) {
                if (groupOf.containsKey(id)) {
                    throw new UserError(id + " appears twice. Put each node into one group.");
                }
                groupOf.put(node(id), group);
            }
        }
        List<String> nodes = nodeIds();
        nodes.forEach(id -> groupOf.putIfAbsent(id, groups.length));
        if (Set.copyOf(groupOf.values()).size() < 2) {
            throw new UserError("A partition needs two groups of nodes or more. Write, for example, n0 | n1.");
        }
        var unreachable = new TreeMap<String, Set<String>>();
        groupOf.forEach((id, group) -> unreachable.put(
                id,
                nodes.stream()
                        .filter(other -> !groupOf.get(other).equals(group))
                        .collect(Collectors.toSet())));
        return new Cut(unreachable);
    }

    private Plan fire(String node, String timer) {
        long traceNanos = latest.traceNanos(nowNanos);
        boolean isRunning = latest.trace().timerLog().periods().stream()
                .filter(period -> period.node().equals(node) && period.name().equals(timer))
                .anyMatch(period -> period.setNanos() <= traceNanos
                        && traceNanos < period.endNanos().orElse(Long.MAX_VALUE));
        if (!isRunning) {
            throw new UserError(node + " has no running timer \"" + timer + "\" now. Pause, and choose another one.");
        }
        return plan.with(new Action.InstantFault(nowNanos, Fault.CLOCK, new EarlyTimer(node, timer)));
    }

    private Plan remove(int position) {
        if (position < 0 || position >= plan.actions().size()) {
            throw new UserError("That action no longer exists. Reload the page.");
        }
        return plan.removing(plan.actions().get(position));
    }

    /** Ends a delay now. The message then takes the network's usual time. */
    private Plan deliver(int message) {
        long waitedNanos = Math.max(0, nowNanos - untouched(message).timeNanos());
        return changeDelays(message, delays -> withLast(delays, Math.min(delays.getLast(), waitedNanos)));
    }

    private static List<Long> withLast(List<Long> delays, long last) {
        return Stream.concat(delays.stream().limit(delays.size() - 1L), Stream.of(last))
                .sorted()
                .toList();
    }

    /** A message has one delay for each copy that arrives. */
    private Plan changeDelays(int message, UnaryOperator<List<Long>> change) {
        Action.MessageFault untouched = untouched(message);
        Optional<Action.MessageFault> earlier = plan.all(Action.MessageFault.class).stream()
                .filter(fault -> fault.timeNanos() == untouched.timeNanos() && fault.skip() == untouched.skip())
                .filter(fault -> fault.fate().src().equals(untouched.fate().src()))
                .filter(fault -> fault.fate().dest().equals(untouched.fate().dest()))
                .findFirst();
        Effect.Fate fate = earlier.filter(fault -> !fault.fate().delaysNanos().isEmpty())
                .orElse(untouched)
                .fate();
        var changed = new Effect.Fate(fate.src(), fate.dest(), change.apply(fate.delaysNanos()));
        Plan rest = plan.without(action -> action.equals(earlier.orElse(null)));
        if (changed.equals(untouched.fate())) {
            return rest;
        }
        Fault kind = switch (changed.delaysNanos().size()) {
            case 0 -> Fault.LOSS;
            case 1 -> Fault.REORDERING;
            default -> Fault.DUPLICATION;
        };
        return rest.with(new Action.MessageFault(untouched.timeNanos(), kind, untouched.skip(), changed));
    }

    /** Returns the fault that selects a message and does nothing to it. */
    private Action.MessageFault untouched(int message) {
        List<Event.Sent> all = latest.trace().events().stream()
                .filter(Event.Sent.class::isInstance)
                .map(Event.Sent.class::cast)
                .toList();
        if (message < 0 || message >= all.size()) {
            throw new UserError("That message no longer exists. Reload the page.");
        }
        Event.Sent sent = all.get(message);
        String src = sent.content().src();
        String dest = sent.content().dest();
        long sentNanos = sent.timeNanos() - latest.traceNanos(0);
        if (sentNanos < 0 || !new SentMessage(sent.content()).isBetweenServers()) {
            throw new UserError("Faults affect only messages between servers, after the set-up. Choose a later one.");
        }
        long skip = all.subList(0, message).stream()
                .filter(other -> other.timeNanos() == sent.timeNanos())
                .filter(other -> other.content().src().equals(src)
                        && other.content().dest().equals(dest))
                .count();
        return new Action.MessageFault(
                sentNanos, Fault.REORDERING, (int) skip, new Effect.Fate(src, dest, List.of(0L)));
    }
}
