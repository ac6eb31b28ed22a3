package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Explains how a value got into a reply that should not have had it, or should have had it only once. */
final class ExtraValue {
    private final Memory memory;
    private final EventGraph graph;
    private final Words words;
    private final ForwardSlice trail;
    private final BackwardSlice read;
    private final Value value;

    ExtraValue(Memory memory, Witness.Written written, TracedMessage reply) {
        this.memory = memory;
        this.graph = memory.graph();
        this.words = new Words(graph);
        this.value = written.value();
        this.trail = new ForwardSlice(memory, value, written.request());
        this.read = new BackwardSlice(memory, reply);
    }

    /** Finds the write that made a second copy of the value, or the two cells that the reply added up. */
    Optional<Facts> repeated() {
        return memory.writes().stream()
                .filter(write -> write.time() < read.end() && count(write, write.after()) > 1)
                .filter(write -> count(write, write.after()) > count(write, write.before()))
                .filter(this::isCopyOfReadCell)
                .findFirst()
                .flatMap(this::appliedTwice)
                .or(this::inTwoCells)
                .or(this::onlyInReply)
                .map(this::citePath);
    }

    /** A cell may contain a value twice for good reasons, so it matters only if the read's cells do too. */
    private boolean isCopyOfReadCell(Write write) {
        return read.reads(write.cell()) || read.inputs().isEmpty() || sources().size() == 1;
    }

    private int count(Write write, JsonNode content) {
        return value.countIn(write.cell(), content);
    }

    private Optional<Facts> appliedTwice(Write second) {
        List<Holding> holdings = trail.holdings(second.cell()::equals, second.time() + 1);
        if (holdings.isEmpty()) {
            return Optional.empty();
        }
        Write first = holdings.getLast().gain();
        Facts facts = new Facts(graph).blame(second.event()).cite(first.event());
        String change = "from " + Words.content(second.before()) + " to " + Words.content(second.after());
        if (first.equals(second)) {
            facts.say(
                    "%s changed %s %s %s, which includes %s %s.",
                    second.node(),
                    second.cell(),
                    change,
                    words.during(second.event()),
                    value,
                    Words.times(count(second, second.after())));
            graph.taskOf(second.event()).ifPresent(task -> facts.citeEndOf(task, 4));
            return Optional.of(facts);
        }
        facts.because(Cause.APPLIED_TWICE)
                .say(
                        "%s already included %s when %s changed it %s %s.",
                        asSubject(second.cell()), value, second.node(), change, words.during(second.event()));
        Optional<TracedMessage> firstMessage = messageBehind(first);
        Optional<TracedMessage> secondMessage = messageBehind(second);
        if (firstMessage.isPresent() && firstMessage.equals(secondMessage)) {
            if (firstMessage.get().deliveries().size() > 1) {
                facts.say("The network had delivered that message twice.");
            }
        } else {
            firstMessage
                    .flatMap(ExtraValue::lostReply)
                    .ifPresent(reply -> facts.say(
                            "The first %s had succeeded, but %s never got the reply.",
                            Words.type(firstMessage.get()), reply.dest()));
        }
        Stream.of(secondMessage, firstMessage).flatMap(Optional::stream).forEach(message -> facts.show(message.sent()));
        return Optional.of(facts.show(first.event()));
    }

    private static String asSubject(Cell cell) {
        return cell.isInStore() ? "K" + cell.toString().substring(1) : cell.owner() + "'s " + cell;
    }

    /** Returns the request that a store applied, or the message that a node was handling when it changed a field. */
    private Optional<TracedMessage> messageBehind(Write write) {
        return graph.taskOf(write.time()).flatMap(TracedTask::message);
    }

    /** Returns the successful reply to a request, if it was dropped. */
    static Optional<TracedMessage> lostReply(TracedMessage request) {
        return request.replies().stream()
                .filter(reply -> !reply.isError() && reply.drop().isPresent())
                .findFirst();
    }

    /** No cell had a second copy, so it arose while the node built the reply. */
    private Optional<Facts> onlyInReply() {
        int times = value.countIn(read.reply());
        if (times < 2 || !(value instanceof Literal)) {
            return Optional.empty();
        }
        Facts facts = new Facts(graph)
                .say(
                        "%s received %s from a client once, but %s's reply to %s contains it %s.",
                        trail.origin().dest(), value, read.node(), Words.requestOf(read.reply()), Words.times(times))
                .blame(read.end());
        Computation.citeInputs(read, facts);
        return Optional.of(facts);
    }

    private Optional<Facts> inTwoCells() {
        List<Write> gains = sources().stream().map(Holding::gain).toList();
        if (gains.size() < 2) {
            return Optional.empty();
        }
        Write first = gains.getFirst();
        Write second = gains.getLast();
        Facts facts = new Facts(graph)
                .say(
                        "%s and %s both included %s, and %s read both.",
                        asSubject(first.cell()),
                        second.cell().isInStore() ? second.cell() : asSubject(second.cell()),
                        value,
                        Words.requestOf(read.reply()))
                .say("%s made the second copy %s.", second.node(), words.during(second.event()))
                .blame(second.event())
                .show(first.event())
                .cite(read.end());
        return Optional.of(facts);
    }

    /** Returns the holdings that the read can have seen, one for each cell. */
    private List<Holding> sources() {
        Set<Cell> cells = new HashSet<>();
        List<Holding> sources = new ArrayList<>();
        for (Holding holding : trail.holdings(read::reads, read.end())) {
            if (holding.end() > read.start() && cells.add(holding.cell())) {
                sources.add(holding);
            }
        }
        return sources;
    }

    /** Says where the read found the value, and how that relates to the outcome of the write. */
    Optional<Facts> leaked() {
        Optional<TracedMessage> refusal = trail.origin().replies().stream()
                .filter(reply -> reply.isError()
                        && RpcError.isDefinite(reply.body().path("code").asInt(0)))
                .findFirst();
        Optional<Write> stored = sources().stream()
                .findFirst()
                .or(() -> trail.holdings(_ -> true, read.end()).stream().findFirst())
                .map(Holding::gain);
        Facts facts = new Facts(graph);
        if (stored.isPresent()) {
            Write gain = stored.get();
            facts.say("%s stored %s in %s %s.", gain.node(), value, gain.cell(), words.during(gain.event()))
                    .blame(gain.event());
        } else if (!trail.arrivalsAt(read.node()).isEmpty()
                && !read.node().equals(trail.origin().dest())) {
            TracedTask arrival = trail.arrivalsAt(read.node()).getFirst();
            TracedMessage message = arrival.message().orElseThrow();
            facts.say("%s received %s in %s %s.", read.node(), value, Words.request(message), words.at(arrival.start()))
                    .blame(message.sent());
        } else if (refusal.isEmpty()) {
            return Optional.empty();
        }
        refusal.ifPresent(error -> refused(error, facts));
        return Optional.of(citePath(facts));
    }

    private void refused(TracedMessage error, Facts facts) {
        Optional<TracedMessage> unconfirmed = trail.carriers().stream()
                .filter(carrier ->
                        carrier.sent() < error.sent() && lostReply(carrier).isPresent())
                .findFirst();
        String reader = read.reply().dest().equals(error.dest()) ? "a later request" : Words.requestOf(read.reply());
        String reason = unconfirmed
                .map(call -> "The reply to " + call.src() + "'s " + Words.type(call) + " was lost, and ")
                .orElse("");
        facts.because(Cause.WRONG_OUTCOME)
                .say(
                        "%s%s rejected %s with %s, yet %s saw %s.",
                        reason, error.src(), Words.requestOf(error), Words.reply(error), reader, value);
        unconfirmed.ifPresent(call -> facts.show(call.sent()));
        facts.blame(error.sent());
        new BackwardSlice(memory, error).calls().reversed().forEach(call -> facts.show(call.sent()));
    }

    private Facts citePath(Facts facts) {
        trail.holdings(_ -> true, read.end())
                .forEach(holding -> facts.cite(holding.gain().event()));
        trail.carriers().stream().limit(10).forEach(carrier -> facts.cite(carrier.sent()));
        read.calls().forEach(call -> facts.cite(call.sent()));
        trail.origin().deliveries().forEach(handler -> facts.citeEndOf(handler, 3));
        return facts.cite(read.end());
    }
}
