package bench.explain.flow;

import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.Words;
import bench.explain.why.Reasons;
import java.util.Optional;

/** Finds text in a reply that only a refused request had. Unlike a number, text cannot be followed through a node. */
final class RefusedText {
    private RefusedText() {}

    /** Returns whether it found one. */
    static boolean report(EventGraph graph, TracedMessage reply, Facts facts) {
        Optional<TracedOperation> refused = graph.operations().stream()
                .filter(writer ->
                        writer.operation().isRefused() && writer.reply().isPresent())
                .filter(writer -> writer.invoked() < reply.sent())
                .filter(writer -> !valueOf(writer).isEmpty() && valueOf(reply).contains(valueOf(writer)))
                .filter(writer -> graph.operations().stream()
                        .noneMatch(other -> other != writer && valueOf(other).contains(valueOf(writer))))
                .findFirst();
        refused.ifPresent(writer -> {
            TracedMessage refusal = writer.reply().orElseThrow();
            facts.say(Words.reply(refusal)
                    + new Reasons(graph).placeOf(refusal).map(graph::where).orElse(""));
            facts.say("That error is definite, but " + Words.quote(valueOf(writer)) + " took effect");
            facts.because(Cause.WRONG_OUTCOME)
                    .advise(Advice.REFUSE_ONLY_IF_CERTAIN)
                    .show(refusal.sent());
        });
        return refused.isPresent();
    }

    private static String valueOf(TracedOperation operation) {
        return operation.requests().stream()
                .findFirst()
                .map(RefusedText::valueOf)
                .orElse("");
    }

    private static String valueOf(TracedMessage message) {
        return message.body().path("value").stringValueOpt().orElse("");
    }
}
