package bench.explain.waits;

import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import text.Plural;

/** Messages of which each makes its receiver send the next, until the last returns to the first one's sender. */
record ForwardingLoop(List<TracedMessage> path, EventGraph graph) {
    private static final int MAX_LENGTH = 30;

    /** Returns the shortest one, if loops cause most of a flood. Two nodes that merely take turns are a {@link Cycle}. */
    static Optional<ForwardingLoop> in(EventGraph graph) {
        List<Optional<ForwardingLoop>> latest = graph.messages().reversed().stream()
                .filter(message -> message.isBetweenServers() && !message.isReply())
                .limit(Stall.FLOOD_MESSAGES)
                .map(message -> before(message, graph))
                .toList();
        List<ForwardingLoop> loops = latest.stream().flatMap(Optional::stream).toList();
        return loops.reversed().stream()
                .min(Comparator.comparing(loop -> loop.path.size()))
                .filter(loop -> 2 * loops.size() > latest.size() && (loop.path.size() > 2 || loop.multiplies()));
    }

    /** Follows the causes of a message back to one of its type that the same node sent. */
    private static Optional<ForwardingLoop> before(TracedMessage last, EventGraph graph) {
        List<TracedMessage> causes = Stream.iterate(causeOf(last), Optional::isPresent, cause -> causeOf(cause.get()))
                .map(Optional::get)
                .limit(MAX_LENGTH)
                .toList();
        return causes.stream()
                .filter(cause -> cause.src().equals(last.src()) && cause.type().equals(last.type()))
                .findFirst()
                .map(first -> new ForwardingLoop(
                        causes.subList(0, causes.indexOf(first) + 1).reversed(), graph));
    }

    private static Optional<TracedMessage> causeOf(TracedMessage message) {
        return Stream.iterate(message.sender(), Optional::isPresent, task -> task.flatMap(TracedTask::parent))
                .flatMap(task -> task.flatMap(TracedTask::message).stream())
                .findFirst()
                .filter(TracedMessage::isBetweenNodes);
    }

    private boolean multiplies() {
        return path.stream().anyMatch(message -> receiversAfter(message) > 1);
    }

    private long receiversAfter(TracedMessage cause) {
        return graph.messages().stream()
                .filter(sent -> sent.isBetweenNodes() && !sent.isReply())
                .filter(sent -> causeOf(sent).equals(Optional.of(cause)))
                .map(TracedMessage::dest)
                .distinct()
                .count();
    }

    void report(Facts facts) {
        TracedMessage last = path.getLast();
        int arrival = last.deliveries().getFirst().start();
        long copies = graph.messages().stream()
                .filter(other -> other.dest().equals(last.dest()) && other.arrivesBefore(arrival))
                .filter(other -> other.text().equals(last.text()))
                .count();
        facts.because(Cause.LOOP).say("The messages go round in a loop" + (multiplies() ? ", and multiply" : ""));
        if (copies > 0) {
            facts.say(last.dest() + " passed " + Words.quote(last.text()) + " on, although it had already received it "
                            + Words.times((int) copies))
                    .advise(Advice.FORWARD_ONLY_NEW);
        }
        for (TracedMessage message : path) {
            facts.detail(message.route() + " " + Words.quote(message.text()) + graph.where(message.sent())
                    + ", which makes " + message.dest() + " send to " + Plural.count(receiversAfter(message), "node"));
            facts.show(message.sent());
        }
    }
}
