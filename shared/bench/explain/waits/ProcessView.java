package bench.explain.waits;

import static bench.explain.waits.Facts.content;
import static bench.explain.waits.Facts.name;
import static bench.explain.waits.Facts.type;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Comparator;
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
            String time = facts.time(arrival.start(), call.deadline());
            facts.add(request.sent(), silence + ", or send anything else, for " + time);
            return sentBy(node, 0, arrival.start()).reversed().stream()
                    .limit(1)
                    .map(last -> new Call(last, call.deadline()))
                    .filter(last -> last.request().expectsReply() && last.failed())
                    .findFirst();
        }
        List<Call> failed = failedCalls(meanwhile, call.deadline());
        String failures = "; meanwhile, " + failed.size() + " of its own requests got an error or no reply";
        facts.add(request.sent(), silence + " in time" + (failed.isEmpty() ? replyRate(request) : failures));
        return failed.stream().findFirst();
    }

    /** Returns the last request that a process saw fail between receiving a request and replying with an error. */
    Optional<Call> failedBefore(TracedTask arrival, TracedMessage error) {
        return failedCalls(sentBy(arrival.node(), arrival.start(), error.sent()), error.sent()).reversed().stream()
                .findFirst();
    }

    /** Describes the last thing that a process was given to do before it exited or hung. */
    void lastMessage(String node) {
        int lastSend = messages.stream()
                .filter(message -> message.src().equals(node))
                .mapToInt(TracedMessage::sent)
                .max()
                .orElse(-1);
        messages.stream()
                .filter(message -> message.dest().equals(node))
                .flatMap(message -> message.deliveries().stream())
                .filter(arrival -> arrival.start() > lastSend)
                .min(Comparator.comparingInt(TracedTask::start))
                .flatMap(TracedTask::message)
                .ifPresent(message -> facts.add(
                        message.sent(),
                        node + " sent nothing more after it received " + content(message) + " from " + message.src()));
    }

    /** Leaves out requests that were only in flight. */
    private static List<Call> failedCalls(List<TracedMessage> sent, int deadline) {
        return sent.stream()
                .filter(TracedMessage::expectsReply)
                .map(request -> new Call(request, deadline))
                .filter(call -> call.failed() && (call.arrivedReply().isPresent() || isHopeless(call.request())))
                .toList();
    }

    private static boolean isHopeless(TracedMessage request) {
        return request.replies().stream().allMatch(reply -> reply.drop().isPresent());
    }

    /** Says how a process treats requests of this type in general. */
    private String replyRate(TracedMessage request) {
        List<TracedMessage> alike = messages.stream()
                .filter(other ->
                        other.dest().equals(request.dest()) && other.type().equals(request.type()))
                .filter(other -> other.expectsReply() && !other.deliveries().isEmpty())
                .toList();
        long answered =
                alike.stream().filter(other -> !other.replies().isEmpty()).count();
        return "; it replied to " + answered + " of "
                + Phrases.count(alike.size(), "recorded " + type(request) + " request");
    }

    private List<TracedMessage> sentBy(String node, int after, int before) {
        return messages.stream()
                .filter(message -> message.src().equals(node) && message.sent() > after && message.sent() < before)
                .toList();
    }
}
