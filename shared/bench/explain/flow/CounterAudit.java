package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Explains a wrong total when single adds cannot be followed, because many have the same amount. It balances the books
 * instead: it looks for the messages or store updates whose amounts account for the total that the node reported.
 */
final class CounterAudit {
    private final Memory memory;
    private final BackwardSlice read;
    private final Facts facts;
    private final String node;
    private final long total;
    private final List<TracedMessage> inbox;

    CounterAudit(Memory memory, BackwardSlice read, Facts facts) {
        this.memory = memory;
        this.read = read;
        this.facts = facts;
        this.node = read.author();
        this.total = read.reply().body().path("value").asLong(0);
        this.inbox = memory.graph().messages().stream()
                .filter(message -> message.isBetweenServers() && message.dest().equals(node))
                .toList();
    }

    /** Returns whether the amounts add up in one of the known ways. */
    boolean explain() {
        String ownAdds = node + "'s total of " + total + " is exactly the sum of its own clients' adds";
        if (inbox.isEmpty() && total == added(node::equals) && total != added(_ -> true)) {
            facts.say(ownAdds + ". No node or store sent " + node + " any message")
                    .because(Cause.NOT_SENT);
            facts.show(read.end());
            return true;
        }
        Optional<List<TracedMessage>> increments = increments();
        increments.ifPresent(messages -> {
            facts.say(
                    ownAdds + " and of every " + Words.quote(messages.getFirst().type()) + " that it received");
            boolean isTooHigh = total > added(_ -> true);
            messages.stream()
                    .filter(message -> isTooHigh
                            ? isResent(message, messages)
                            : message.drop().isPresent())
                    .findFirst()
                    .ifPresent(message -> blame(message, isTooHigh));
        });
        return increments.isPresent() || storeBalance();
    }

    /** Returns the messages of one type, if one of their fields accounts for all that the node's own adds do not. */
    private Optional<List<TracedMessage>> increments() {
        Map<String, Long> sums = new TreeMap<>();
        Map<String, List<TracedMessage>> carriers = new HashMap<>();
        for (TracedMessage message :
                inbox.stream().filter(TracedMessage::isBetweenNodes).toList()) {
            for (Occurrence amount : Occurrence.find(Value.payload(message), number -> number != 0)) {
                String slot = message.type() + amount.slot();
                sums.merge(slot, amount.number() * arrivals(message), Long::sum);
                carriers.computeIfAbsent(slot, _ -> new ArrayList<>()).add(message);
            }
        }
        long rest = total - added(node::equals);
        return sums.keySet().stream()
                .filter(slot -> sums.get(slot) == rest)
                .findFirst()
                .map(carriers::get);
    }

    private static boolean isResent(TracedMessage first, List<TracedMessage> messages) {
        return WrongValue.hasLostReply(first)
                && messages.stream()
                        .filter(later ->
                                later.sent() > first.sent() && later.src().equals(first.src()))
                        .anyMatch(later -> Value.payload(later).equals(Value.payload(first)));
    }

    private void blame(TracedMessage message, boolean wasResent) {
        String sent = message.src() + " sent " + Words.quote(Phrases.message(message.body())) + " "
                + new Words(memory.graph()).at(message.sent());
        if (wasResent) {
            facts.say(sent + ", the reply was lost, and " + message.src() + " sent the same again")
                    .because(Cause.APPLIED_TWICE);
        } else {
            facts.say(sent + ", and "
                    + FaultPhrases.dropClause(message.drop().orElseThrow().fault()));
        }
        facts.show(message.sent());
    }

    /** Finds a node that added more to a store than its clients asked for, by the updates whose replies were lost. */
    private boolean storeBalance() {
        Map<String, List<Write>> byNode = read.inputs().reversed().stream()
                .filter(write -> write.cell().isInStore() && write.after().isNumber())
                .collect(Collectors.groupingBy(Write::node, TreeMap::new, Collectors.toList()));
        for (String writer : byNode.keySet()) {
            List<Write> unconfirmed = byNode.get(writer).stream()
                    .filter(write -> memory.graph()
                            .messageOf(write.event())
                            .filter(WrongValue::hasLostReply)
                            .isPresent())
                    .toList();
            long excess = growth(byNode.get(writer)) - added(writer::equals);
            if (excess != 0 && excess == growth(unconfirmed)) {
                facts.say(writer + " added " + excess
                        + " more to the store than its clients asked for, exactly the amount of the updates"
                        + " whose replies were lost");
                facts.because(Cause.APPLIED_TWICE).show(unconfirmed.getFirst().event());
                return true;
            }
        }
        return false;
    }

    private static long growth(List<Write> writes) {
        return writes.stream()
                .mapToLong(write -> write.after().asLong(0) - write.before().asLong(0))
                .sum();
    }

    /** Returns the sum of the adds that reached the given nodes before the reply. */
    private long added(Predicate<String> nodes) {
        return memory.graph().operations().stream()
                .filter(operation -> nodes.test(operation.server()))
                .flatMap(operation -> operation.requests().stream())
                .mapToLong(request -> request.body().path("delta").asLong(0) * arrivals(request))
                .sum();
    }

    private long arrivals(TracedMessage message) {
        return message.deliveries().stream()
                .filter(delivery -> delivery.start() < read.end())
                .count();
    }
}
