package bench.explain.waits;

import static bench.explain.waits.Facts.content;
import static bench.explain.waits.Facts.name;
import static bench.explain.waits.Facts.quote;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.List;
import java.util.Optional;

/**
 * What the messages alone show of a node that runs as a process. They do not show which request a message was sent for,
 * so these sentences say only what happened in the meantime.
 */
final class ProcessView {
    private final Facts facts;
    private final List<TracedMessage> messages;

    ProcessView(EventGraph graph, Facts facts) {
        this.facts = facts;
        this.messages = graph.messages();
    }

    /** Describes a process that received a request and did not reply. Returns a request of its own that failed. */
    Optional<Call> unanswered(Call call, TracedTask arrival) {
        TracedMessage request = call.request();
        String node = arrival.node();
        String silence = node + " received " + name(request) + " and did not reply";
        List<TracedMessage> meanwhile = sentBy(node, arrival.start(), call.deadline());
        Optional<TracedMessage> stray = meanwhile.stream()
                .filter(message -> message.dest().equals(request.src()) && Endpoints.isClient(message.dest()))
                .filter(message -> message.request().isEmpty())
                .findFirst();
        if (stray.isPresent()) {
            facts.add(
                    stray.get().sent(),
                    silence + ". It sent " + request.src() + " " + content(stray.get()) + ", but without "
                            + "\"in_reply_to\": " + request.body().get("msg_id"));
            return Optional.empty();
        }
        if (meanwhile.isEmpty()) {
            facts.add(request.sent(), silence + ", or send anything else, while " + request.src() + " waited");
            return sentBy(node, 0, arrival.start()).reversed().stream()
                    .limit(1)
                    .map(last -> new Call(last, call.deadline()))
                    .filter(last -> last.request().expectsReply() && last.failed())
                    .findFirst();
        }
        facts.add(request.sent(), silence + " in time" + unansweredOfType(request));
        return failedCalls(meanwhile, call.deadline()).stream().findFirst();
    }

    /** Returns the last request that a process saw fail between receiving a request and replying with an error. */
    Optional<Call> failedBefore(TracedTask arrival, TracedMessage error) {
        return failedCalls(sentBy(arrival.node(), arrival.start(), error.sent()), error.sent()).reversed().stream()
                .findFirst();
    }

    /** Leaves out requests that may just be in flight, and announces those that remain. */
    private List<Call> failedCalls(List<TracedMessage> sent, int deadline) {
        List<Call> failed = sent.stream()
                .filter(TracedMessage::expectsReply)
                .map(request -> new Call(request, deadline))
                .filter(call -> call.failed() && (call.arrivedReply().isPresent() || isHopeless(call.request())))
                .toList();
        if (!failed.isEmpty()) {
            TracedMessage first = failed.getFirst().request();
            facts.add(
                    first.sent(),
                    "Meanwhile, " + Phrases.count(failed.size(), "request") + " of " + first.src()
                            + " got an error or no reply");
        }
        return failed;
    }

    private static boolean isHopeless(TracedMessage request) {
        return request.replies().stream().allMatch(reply -> reply.drop().isPresent());
    }

    private String unansweredOfType(TracedMessage request) {
        List<TracedMessage> alike = messages.stream()
                .filter(other -> other.dest().equals(request.dest()) && other.type().equals(request.type()))
                .filter(other -> other.expectsReply() && !other.deliveries().isEmpty())
                .toList();
        long answered = alike.stream().filter(other -> !other.replies().isEmpty()).count();
        return "; it replied to " + answered + " of "
                + Phrases.count(alike.size(), "recorded " + quote(request.type()) + " request");
    }

    private List<TracedMessage> sentBy(String node, int after, int before) {
        return messages.stream()
                .filter(message -> message.src().equals(node) && message.sent() > after && message.sent() < before)
                .toList();
    }
}
