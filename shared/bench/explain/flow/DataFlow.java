package bench.explain.flow;

import bench.checker.AnomalyTrait;
import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.Words;
import bench.explain.why.Overtaking;
import bench.explain.why.Why;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains failures in which a value is wrong or missing, by following the data.
 *
 * <p>{@link Witnesses} translates the checker's evidence into a {@link Witness}, such as "702 should be in this reply".
 * From there on nothing depends on the workload: a {@link ForwardSlice} has everywhere that the value went, a
 * {@link BackwardSlice} has everything that the reply was made from, and the finding says where they fail to meet.
 * If the run was recorded, {@link Why} and {@link WhyNot} then say what the code did there.
 */
public final class DataFlow {
    private DataFlow() {}

    /** Returns what the event graph shows about the anomaly, or nothing if the anomaly is not about a value. */
    public static Optional<Finding> analyse(FailedRun run) {
        // In a trace that was cut short, a message that is not there may still have been sent.
        boolean isComplete = run.graph().trace().isComplete();
        if (!isComplete
                || run.evidence().isEmpty()
                || AnomalyTrait.NOT_ABOUT_VALUES.appliesTo(run.anomaly().type())) {
            return Optional.empty();
        }
        Memory memory = new Memory(run.graph());
        return new Witnesses(run, memory).find().map(witness -> explain(run, memory, witness));
    }

    private static Finding explain(FailedRun run, Memory memory, Witness witness) {
        Facts facts = new Facts(memory.graph());
        BackwardSlice read = new BackwardSlice(memory, witness.reply());
        WrongValue wrong = new WrongValue(memory, read, facts);
        switch (witness) {
            case Witness.Missing missing -> explainMissing(run, memory, missing, read, facts);
            case Witness.Diverged diverged -> {
                reportOrders(run, memory, diverged, facts);
                explainSides(run, memory, diverged, facts);
            }
            case Witness.Refused refused -> {
                wrong.explainRefused(refused.value(), refused.refusal());
                return facts.show(read.end())
                        .toFinding(List.of(refused.refusal().sent(), read.end()));
            }
            case Witness.RefusedCommit refused -> {
                return explainRefusal(run, refused, read, facts);
            }
            case Witness.OwnWrite(var value, var reply) -> {
                wrong.explainComputation(Words.reply(reply) + ", which did not read its own " + value);
                value.whyNot(run.graph(), facts).ifPresent(whyNot -> {
                    boolean isExplained = whyNot.read(reply, run.anomaly().evidence());
                    if (!isExplained) {
                        reply.sender().ifPresent(whyNot::kept);
                    }
                });
            }
            case Witness.Extra extra -> wrong.explainExtra(extra.value());
            case Witness.Collision both -> wrong.explainCollision(both.what(), new BackwardSlice(memory, both.other()));
            case Witness.Miscomputed miscomputed -> wrong.explainComputation(miscomputed.observation());
            case Witness.WrongSum(var reply) -> {
                if (!new CounterAudit(memory, read, facts).explain()
                        && !new StaleReads(memory, facts).reportAny(read.latestStoreReads())) {
                    wrong.explainComputation("");
                }
            }
        }
        boolean isAboutAbsence = witness instanceof Witness.Missing || witness instanceof Witness.Diverged;
        var why = new Why(run.graph(), facts);
        boolean isExplained = facts.hasDetails()
                || facts.isBecause(Cause.APPLIED_TWICE) && read.storeReads().isEmpty()
                || witness instanceof Witness.Miscomputed && Overtaking.report(run.graph(), witness.reply(), facts)
                || why.checkedThenActed(run.evidence().stream()
                        .flatMap(each -> each.reply().stream())
                        .toList());
        if (!isExplained && !isAboutAbsence) {
            why.replied(repliesOf(run, witness), run.anomaly().evidence());
        }
        read.showLastCalls(facts);
        if (!facts.isDecided() || run.graph().recording().orElseThrow().omitsGivenCode()) {
            facts.decidedBy(read.steps());
        }
        facts.show(read.end());
        return facts.toFinding(culprits(run.graph(), facts.firstEvent().orElseThrow(), read.end()));
    }

    /** Returns the replies that contradict each other. */
    private static List<TracedMessage> repliesOf(FailedRun run, Witness witness) {
        Stream<TracedMessage> others = switch (witness) {
            case Witness.Collision both -> Stream.of(both.other());
            case Witness.Miscomputed(var observation, var reply)
            when reply.isError() && !observation.isEmpty() -> Stream.empty();
            case Witness.Miscomputed _ -> run.evidence().reversed().stream().flatMap(each -> each.reply().stream());
            default -> Stream.empty();
        };
        return Stream.concat(Stream.of(witness.reply()), others)
                .distinct()
                .limit(2)
                .toList();
    }

    private static void explainMissing(
            FailedRun run, Memory memory, Witness.Missing missing, BackwardSlice read, Facts facts) {
        Value value = missing.value();
        new MissingValue(
                        memory,
                        value,
                        new ForwardSlice(memory, value),
                        read,
                        run.anomaly().evidence(),
                        facts)
                .explain(missing.instead());
    }

    private static Finding explainRefusal(
            FailedRun run, Witness.RefusedCommit refused, BackwardSlice read, Facts facts) {
        TracedMessage error = refused.reply();
        TracedMessage commit = error.request().orElseThrow();
        facts.say(error.src() + " answered " + Words.name(commit) + " with error "
                + error.body().path("code") + run.graph().where(error.sent()));
        facts.say("So the `poll` before it counts as failed, although " + commit.src() + " moved on past its messages");
        facts.because(Cause.REFUSED_COMMIT)
                .advise(Advice.RETRY_COMMIT)
                .show(error.sent())
                .show(refused.poll().sent());
        read.showLastCalls(facts);
        return facts.toFinding(List.of(error.sent()));
    }

    /**
     * Either of two concurrent writes may win, so a replica that kept its own value may be right. Then this explains
     * both sides, beginning with a value that never arrived.
     */
    private static void explainSides(FailedRun run, Memory memory, Witness.Diverged diverged, Facts facts) {
        Predicate<Witness.Missing> hasArrived =
                side -> arrivesBefore(memory, side, side.reply().sent());
        int written = diverged.missing().value().request().sent();
        var sides = new ArrayList<>(List.of(diverged.missing()));
        diverged.opposite()
                .filter(other -> !arrivesBefore(memory, other, written))
                .filter(other -> hasArrived.test(other) || hasArrived.test(diverged.missing()))
                .ifPresent(sides::add);
        sides.sort(Comparator.comparing(hasArrived::test));
        Witness.Missing first = sides.getFirst();
        explainMissing(run, memory, first, new BackwardSlice(memory, first.reply()), facts);
        if (sides.size() > 1) {
            Witness.Missing second = sides.getLast();
            var otherSide = new Facts(memory.graph());
            explainMissing(run, memory, second, new BackwardSlice(memory, second.reply()), otherSide);
            facts.addAlternative(otherSide, "Either write may win, so one of the two nodes may be right");
        }
    }

    private static boolean arrivesBefore(Memory memory, Witness.Missing side, int event) {
        return new ForwardSlice(memory, side.value())
                .arrivalsAt(side.reply().src()).stream().anyMatch(task -> task.start() < event);
    }

    /** Says in which order each replica stored the key's values in the fields that its read used. */
    private static void reportOrders(FailedRun run, Memory memory, Witness.Diverged diverged, Facts facts) {
        Map<String, String> orders = new TreeMap<>();
        for (TracedMessage reply :
                run.evidence().stream().flatMap(each -> each.reply().stream()).toList()) {
            BackwardSlice read = new BackwardSlice(memory, reply);
            Map<Integer, Value> byTime = new TreeMap<>();
            for (Value value : diverged.writes()) {
                new ForwardSlice(memory, value)
                        .holdingsAt(read.author()).stream()
                                .filter(holding -> read.reads(holding.cell())
                                        && holding.gain().time() < read.end())
                                .forEach(holding -> byTime.put(holding.gain().time(), value));
            }
            String order =
                    byTime.values().stream().map(Value::toString).distinct().collect(Collectors.joining(", then "));
            if (!order.isEmpty()) {
                orders.put(read.author(), read.author() + " stored " + (order.contains(",") ? "" : "only ") + order);
            }
        }
        if (orders.size() > 1) {
            facts.observe("For key " + diverged.key() + ", " + String.join("; ", orders.values()));
        }
    }

    /** The culprits are the wrong reply and the first event, with its reply if it is a read of a store. */
    private static List<Integer> culprits(EventGraph graph, int first, int wrongReply) {
        Optional<TracedMessage> message = graph.messageOf(first);
        if (message.filter(DataFlow::isPlainDelivery).isPresent()) {
            return List.of(wrongReply);
        }
        var culprits = new ArrayList<>(List.of(first, wrongReply));
        message.filter(each -> Endpoints.isService(each.dest()) && each.type().equals("read"))
                .ifPresent(read -> read.replies().forEach(reply -> culprits.add(reply.sent())));
        return culprits;
    }

    private static boolean isPlainDelivery(TracedMessage message) {
        return Endpoints.isNode(message.dest())
                && !message.isReply()
                && message.drop().isEmpty()
                && message.fault().isEmpty();
    }
}
