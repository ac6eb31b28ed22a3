package bench.explain.flow;

import bench.checker.counter.CounterAction;
import bench.explain.finding.Cause;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Explains a wrong total when single adds cannot be followed, because many have the same amount. It balances the books
 * instead: it looks for the messages or store requests whose amounts add up to the total that the node reported.
 */
final class CounterAudit {
    private final Memory memory;
    private final EventGraph graph;
    private final BackwardSlice read;
    private final long total;
    private final List<TracedMessage> adds;

    CounterAudit(Memory memory, TracedMessage reply) {
        this.memory = memory;
        this.graph = memory.graph();
        this.read = new BackwardSlice(memory, reply);
        this.total = reply.body().path("value").asLong(0);
        this.adds = graph.operations().stream()
                .filter(operation -> operation.operation().action() instanceof CounterAction.Add)
                .flatMap(operation -> operation.requests().stream())
                .filter(request -> request.sent() < read.end())
                .toList();
    }

    Optional<Facts> explain() {
        return staleRead()
                .or(this::lostUpdate)
                .or(this::storeBalance)
                .or(this::ownAddsOnly)
                .or(this::deliveredDeltas)
                .or(this::lastMessages);
    }

    /** Only the last read of a key counts: a node may read again because it noticed that the first one was stale. */
    private Optional<Facts> staleRead() {
        return read.lastStoreReads().stream()
                .filter(StoreRead::isStale)
                .findFirst()
                .map(stale -> Races.staleRead(memory, stale));
    }

    /** A node overwrote a number in a store that it had not read. */
    private Optional<Facts> lostUpdate() {
        for (Write write : read.inputs().reversed()) {
            boolean isBlind = graph.messageOf(write.event())
                    .filter(request -> request.type().equals("write"))
                    .isPresent();
            if (!isBlind || !write.before().isNumber()) {
                continue;
            }
            List<Write> all = memory.writesTo(write.cell());
            Write previous = all.get(all.indexOf(write) - 1);
            Optional<Facts> race = Races.behind(memory, previous, write);
            if (race.isPresent() && !previous.node().equals(write.node())) {
                return Optional.of(new Facts(graph)
                        .say(
                                "%s set %s to %s, and %s overwrote it with %s.",
                                previous.node(),
                                write.cell(),
                                Words.content(previous.after()),
                                write.node(),
                                Words.content(write.after()))
                        .blame(write.event())
                        .show(previous.event())
                        .refinedBy(race));
            }
        }
        return Optional.empty();
    }

    /** Compares what each node added to a store with what its clients asked for. */
    private Optional<Facts> storeBalance() {
        Map<String, List<Write>> byNode = read.inputs().reversed().stream()
                .filter(write -> write.cell().isInStore() && write.after().isNumber())
                .collect(Collectors.groupingBy(Write::node, TreeMap::new, Collectors.toList()));
        if (!adds.stream().allMatch(add -> byNode.containsKey(add.dest()))) {
            return Optional.empty();
        }
        return byNode.values().stream()
                .flatMap(writes -> retried(writes).stream())
                .findFirst()
                .or(() -> byNode.values().stream()
                        .flatMap(writes -> unbalanced(writes).stream())
                        .findFirst());
    }

    /** A node added too much, by exactly the amount of the updates whose replies were lost. */
    private Optional<Facts> retried(List<Write> writes) {
        String node = writes.getFirst().node();
        List<Write> unconfirmed = writes.stream()
                .filter(write -> graph.messageOf(write.event())
                        .flatMap(ExtraValue::lostReply)
                        .isPresent())
                .toList();
        long excess = increments(writes) - ownAdds(node);
        if (excess == 0 || excess != increments(unconfirmed)) {
            return Optional.empty();
        }
        Write first = unconfirmed.getFirst();
        return Optional.of(new Facts(graph)
                .because(Cause.APPLIED_TWICE)
                .say("%s %s, but the reply was lost.", node, Words.change(first))
                .say(
                        "In all, %s added %d more than its clients asked for, exactly the amount of the updates whose"
                                + " replies were lost.",
                        node, excess)
                .blame(first.event()));
    }

    private Optional<Facts> unbalanced(List<Write> writes) {
        String node = writes.getFirst().node();
        long acknowledged = adds.stream()
                .filter(add -> add.dest().equals(node) && add.replies().stream().anyMatch(reply -> !reply.isError()))
                .mapToLong(CounterAudit::amount)
                .sum();
        if (increments(writes) == acknowledged) {
            return Optional.empty();
        }
        Write last = writes.getLast();
        return Optional.of(new Facts(graph)
                .say(
                        "%s acknowledged adds of %d in all, but its updates added %d to %s.",
                        node,
                        acknowledged,
                        increments(writes),
                        Words.some(writes.stream().map(Write::cell)))
                .blame(last.event()));
    }

    /** The amounts do not add up in any known way, so this shows what the node had to go on. */
    private Optional<Facts> lastMessages() {
        Map<String, TracedMessage> last = new TreeMap<>();
        messagesTo(read.node()).stream()
                .filter(message -> message.isBetweenNodes()
                        && arrivals(message) > 0
                        && !Value.payload(message).isEmpty())
                .forEach(message -> last.put(message.src(), message));
        if (last.isEmpty() || memory.seesFields()) {
            return Optional.empty();
        }
        Facts facts = new Facts(graph)
                .say("%s replied %d, and its own clients had added %d.", read.node(), total, ownAdds(read.node()))
                .say("The timeline shows the last data that it received from %s.", Words.some(last.keySet().stream()))
                .blame(read.end());
        last.values().forEach(message -> facts.show(message.sent()));
        return Optional.of(facts);
    }

    private static long increments(List<Write> writes) {
        return writes.stream()
                .mapToLong(write -> write.after().asLong(0) - write.before().asLong(0))
                .sum();
    }

    private long ownAdds(String node) {
        return adds.stream()
                .filter(add -> add.dest().equals(node) && arrivals(add) > 0)
                .mapToLong(CounterAudit::amount)
                .sum();
    }

    private long arrivals(TracedMessage message) {
        return message.deliveries().stream()
                .filter(delivery -> delivery.start() < read.end())
                .count();
    }

    private List<TracedMessage> messagesTo(String node) {
        return graph.messages().stream()
                .filter(message -> message.isBetweenServers() && message.dest().equals(node))
                .filter(message -> message.sent() < read.end())
                .toList();
    }

    private Optional<Facts> ownAddsOnly() {
        String node = read.node();
        Optional<TracedMessage> foreign = adds.stream()
                .filter(add -> !add.dest().equals(node) && amount(add) != 0)
                .findFirst();
        if (total != ownAdds(node) || foreign.isEmpty() || !messagesTo(node).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Facts(graph)
                .because(Cause.NOT_SENT)
                .say("%s's total of %d is exactly the sum of the adds that its own clients sent.", node, total)
                .say(
                        "No node or store sent %s any message, so it never learned of the adds at %s.",
                        node, foreign.get().dest())
                .blame(read.end())
                .show(foreign.get().sent()));
    }

    /** The total is the node's own adds plus one field of every message of one type that it received. */
    private Optional<Facts> deliveredDeltas() {
        String node = read.node();
        Map<String, Long> sums = new TreeMap<>();
        Map<String, Long> dropped = new HashMap<>();
        Map<String, Set<TracedMessage>> carriers = new HashMap<>();
        for (TracedMessage message :
                messagesTo(node).stream().filter(TracedMessage::isBetweenNodes).toList()) {
            for (Occurrence amount : Occurrence.find(Value.payload(message), number -> number != 0)) {
                String slot = message.type() + amount.slot();
                sums.merge(slot, amount.number() * arrivals(message), Long::sum);
                dropped.merge(slot, arrivals(message) == 0 ? amount.number() : 0, Long::sum);
                carriers.computeIfAbsent(slot, _ -> new LinkedHashSet<>()).add(message);
            }
        }
        return sums.keySet().stream()
                .filter(slot -> ownAdds(node) + sums.get(slot) == total)
                .map(slot -> miscounted(List.copyOf(carriers.get(slot)), dropped.getOrDefault(slot, 0L)))
                .findFirst();
    }

    /** {@code dropped} is the sum of the amounts in those of the messages that never arrived. */
    private Facts miscounted(List<TracedMessage> deltas, long dropped) {
        long asked = adds.stream().mapToLong(CounterAudit::amount).sum();
        Facts facts = new Facts(graph)
                .say(
                        "%s's total of %d is exactly its own clients' adds plus every %s that it received.",
                        read.node(), total, Words.type(deltas.getFirst()));
        for (TracedMessage delta : deltas) {
            if (total + dropped == asked && delta.drop().isPresent()) {
                return facts.because(Cause.NOT_RESENT)
                        .say(
                                "The missing %d was in messages that never arrived: %s, and %s.",
                                dropped,
                                sent(delta),
                                FaultPhrases.dropClause(delta.drop().get().fault()))
                        .blame(delta.sent());
            }
            if (total > asked && arrivals(delta) > 1) {
                return facts.because(Cause.APPLIED_TWICE)
                        .say("%s, and the network delivered it twice.", sent(delta))
                        .blame(delta.sent());
            }
            Optional<TracedMessage> retry = total > asked ? retryOf(delta, deltas) : Optional.empty();
            if (retry.isPresent()) {
                return facts.because(Cause.APPLIED_TWICE)
                        .say("%s, the reply was lost, and %s sent the same again.", sent(delta), delta.src())
                        .blame(retry.get().sent())
                        .show(delta.sent());
            }
        }
        long own = ownAdds(read.node());
        return facts.say(
                        "Those messages add up to %d, but the other nodes' clients added %d.", total - own, asked - own)
                .blame(read.end())
                .show(deltas.getFirst().sent());
    }

    private String sent(TracedMessage message) {
        String content = Phrases.abbreviate(Phrases.message(message.body()), Words.WIDTH);
        return message.src() + " sent `" + content + "` " + new Words(graph).at(message.sent());
    }

    private static long amount(TracedMessage add) {
        return add.body().path("delta").asLong(0);
    }

    /** A message that a node sends while it handles an add of the same amount is probably not a retry. */
    private boolean isForNewAdd(TracedMessage message) {
        return adds.stream()
                .filter(add -> add.dest().equals(message.src()) && add.sent() < message.sent())
                .filter(add -> !Occurrence.find(Value.payload(message), number -> number == amount(add))
                        .isEmpty())
                .anyMatch(add -> add.replies().stream().anyMatch(reply -> reply.sent() > message.sent()));
    }

    private Optional<TracedMessage> retryOf(TracedMessage first, List<TracedMessage> deltas) {
        return ExtraValue.lostReply(first)
                .flatMap(_ -> deltas.stream()
                        .filter(later ->
                                later.sent() > first.sent() && later.src().equals(first.src()) && arrivals(later) > 0)
                        .filter(later -> Value.payload(later).equals(Value.payload(first)))
                        .min(Comparator.comparing(this::isForNewAdd)));
    }
}
