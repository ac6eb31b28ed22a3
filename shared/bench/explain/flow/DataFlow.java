package bench.explain.flow;

import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains failures in which a value is wrong or missing, by following the data.
 *
 * <p>{@link Witnesses} translates the checker's evidence into a {@link Witness}, such as "702 should be in this reply".
 * From there on nothing depends on the workload: a {@link ForwardSlice} has everywhere that the value went, a
 * {@link BackwardSlice} has everything that the reply was made from, and the finding says where they fail to meet.
 */
public final class DataFlow {
    /** Anomalies whose evidence is an operation, although nothing is wrong with a value in it. */
    private static final Set<String> NOT_ABOUT_VALUES = Set.of(
            "unanswered", "mostly unanswered", "unresponsive", "out of service", "malformed answer", "never-read");

    private DataFlow() {}

    /** Returns what the event graph shows about the anomaly, or nothing if the anomaly is not about a value. */
    public static Optional<Finding> analyse(FailedRun run) {
        // In a trace that was cut short, a message that is not there may still have been sent.
        boolean isComplete = run.graph().trace().isComplete();
        if (!isComplete
                || run.evidence().isEmpty()
                || NOT_ABOUT_VALUES.contains(run.anomaly().type())) {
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
            case Witness.Missing missing ->
                new MissingValue(memory, missing.value(), new ForwardSlice(memory, missing.value()), read, facts)
                        .explain(missing.instead());
            case Witness.Extra extra -> wrong.explainExtra(extra.value());
            case Witness.Collision both -> wrong.explainCollision(both.what(), new BackwardSlice(memory, both.other()));
            case Witness.Miscomputed miscomputed -> wrong.explainComputation(miscomputed.observation());
            case Witness.WrongSum(var reply) -> {
                if (!new CounterAudit(memory, read, facts).explain() && !wrong.reportRace(read)) {
                    wrong.explainComputation(Words.reply(reply));
                }
            }
        }
        int start = witness instanceof Witness.Missing missing
                ? missing.value().request().sent()
                : 0;
        Exceptions.report(run, start, read.end(), facts);
        read.cite(facts);
        facts.show(read.end());
        return facts.toFinding(culprits(run.graph(), facts.firstEvent().orElseThrow(), read.end()));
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
