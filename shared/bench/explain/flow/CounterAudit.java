package bench.explain.flow;

import bench.checker.counter.CounterAction;
import bench.explain.finding.Cause;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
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
                .or(this::retriedUpdate)
                .or(this::ownAddsOnly)
                .or(this::deliveredDeltas);
    }

    private Optional<Facts> staleRead() {
        return read.storeReads().reversed().stream()
                .filter(each -> each.isStale() && each.returned().isNumber()
                        || each.isStale() && each.returned().isMissingNode())
                .filter(each -> read.storeReads().stream()
                        .noneMatch(later ->
                                later.time() > each.time() && later.cell().equals(each.cell())))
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

    /** A node added more to a store than its clients asked for, and one of its updates had lost its reply. */
    private Optional<Facts> retriedUpdate() {
        Map<String, List<Write>> byNode = read.inputs().reversed().stream()
                .filter(write -> write.cell().isInStore() && write.after().isNumber())
                .collect(Collectors.groupingBy(Write::node, TreeMap::new, Collectors.toList()));
        for (List<Write> writes : byNode.values()) {
            String node = writes.getFirst().node();
            long added = writes.stream().mapToLong(CounterAudit::increment).sum();
            List<Write> unconfirmed = writes.stream()
                    .filter(write -> graph.messageOf(write.event())
                            .flatMap(ExtraValue::lostReply)
                            .isPresent())
                    .toList();
            long excess = added - ownAdds(node);
            if (excess != 0
                    && excess
                            == unconfirmed.stream()
                                    .mapToLong(CounterAudit::increment)
                                    .sum()) {
                Write first = unconfirmed.getFirst();
                Facts facts = new Facts(graph)
                        .because(Cause.APPLIED_TWICE)
                        .say(
                                "%s changed %s from %s to %s, but the reply was lost.",
                                node, first.cell(), Words.content(first.before()), Words.content(first.after()))
                        .say(
                                "In all, %s added %d for clients that asked for %d, and the difference is exactly the"
                                        + " amount of its %s without a reply.",
                                node, added, ownAdds(node), Phrases.count(unconfirmed.size(), "update"))
                        .blame(first.event());
                writes.stream()
                        .filter(write -> write.time() > first.time() && increment(write) == increment(first))
                        .findFirst()
                        .ifPresent(retry -> facts.show(retry.event()));
                return Optional.of(facts);
            }
        }
        return Optional.empty();
    }

    private static long increment(Write write) {
        return write.after().asLong(0) - write.before().asLong(0);
    }

    private long ownAdds(String node) {
        return adds.stream()
                .filter(add -> add.dest().equals(node) && arrivals(add) > 0)
                .mapToLong(add -> add.body().path("delta").asLong(0))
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
                .filter(add ->
                        !add.dest().equals(node) && add.body().path("delta").asLong(0) != 0)
                .findFirst();
        if (total != ownAdds(node) || foreign.isEmpty() || !messagesTo(node).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Facts(graph)
                .because(Cause.NOT_SENT)
                .say("%s's total of %d is exactly the sum of the adds that its own clients sent.", node, total)
                .say(
                        "No server sent %s any message, so it never learned of the adds at %s.",
                        node, foreign.get().dest())
                .blame(read.end())
                .show(foreign.get().sent()));
    }

    /** The total is the node's own adds plus one field of every message of one type that it received. */
    private Optional<Facts> deliveredDeltas() {
        String node = read.node();
        Map<String, Long> sums = new TreeMap<>();
        Map<String, Set<TracedMessage>> carriers = new HashMap<>();
        for (TracedMessage message : messagesTo(node)) {
            for (Occurrence amount : Occurrence.find(Value.payload(message), number -> number != 0)) {
                String slot = message.type() + amount.slot();
                sums.merge(slot, amount.number() * arrivals(message), Long::sum);
                carriers.computeIfAbsent(slot, _ -> new LinkedHashSet<>()).add(message);
            }
        }
        return sums.keySet().stream()
                .filter(slot -> ownAdds(node) + sums.get(slot) == total)
                .flatMap(slot -> miscounted(List.copyOf(carriers.get(slot))).stream())
                .findFirst();
    }

    private Optional<Facts> miscounted(List<TracedMessage> deltas) {
        long asked = adds.stream()
                .mapToLong(add -> add.body().path("delta").asLong(0))
                .sum();
        Facts facts = new Facts(graph)
                .say(
                        "%s's total of %d is exactly its own clients' adds plus every %s that it received.",
                        read.node(), total, Words.type(deltas.getFirst()));
        for (TracedMessage delta : deltas) {
            String sent = delta.src() + " sent `" + Phrases.abbreviate(Phrases.message(delta.body()), Words.WIDTH)
                    + "` " + new Words(graph).at(delta.sent());
            if (total < asked && delta.drop().isPresent()) {
                facts.say(
                        "%s, and %s.",
                        sent, FaultPhrases.dropClause(delta.drop().get().fault()));
                return Optional.of(facts.because(Cause.NOT_RESENT).blame(delta.sent()));
            }
            if (total > asked && arrivals(delta) > 1) {
                facts.say("%s, and the network delivered it twice.", sent);
                return Optional.of(facts.because(Cause.APPLIED_TWICE).blame(delta.sent()));
            }
            Optional<TracedMessage> retry = total > asked ? retryOf(delta, deltas) : Optional.empty();
            if (retry.isPresent()) {
                facts.say("%s, the reply was lost, and %s received the same message again.", sent, read.node());
                return Optional.of(facts.because(Cause.APPLIED_TWICE)
                        .blame(retry.get().sent())
                        .show(delta.sent()));
            }
        }
        return Optional.empty();
    }

    private Optional<TracedMessage> retryOf(TracedMessage first, List<TracedMessage> deltas) {
        return ExtraValue.lostReply(first)
                .flatMap(_ -> deltas.stream()
                        .filter(later ->
                                later.sent() > first.sent() && later.src().equals(first.src()) && arrivals(later) > 0)
                        .filter(later -> Value.payload(later).equals(Value.payload(first)))
                        .findFirst());
    }
}
