package bench.explain.waits;

import bench.explain.finding.Cause;
import bench.explain.finding.DecidingSteps;
import bench.explain.finding.DecidingSteps.Span;
import bench.explain.finding.Facts;
import bench.explain.graph.Bodies;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.explain.waits.Exchange.Ending;
import bench.explain.why.Reasons;
import bench.explain.why.Reasons.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sim.event.Event;
import text.Durations;

/** Puts one turn of a loop into words, with a line for each message. */
final class CycleReport {
    private static final int MAX_OTHER_MESSAGES = 1;
    private static final int MAX_OTHER_REFUSALS = 2;
    private static final int MIN_MESSAGE_WIDTH = 50;

    /** The room for a message and its source line on one row of the terminal. */
    private static final int ROW_WIDTH = 80;

    private final EventGraph graph;
    private final Facts facts;
    private final Reasons reasons;
    private final List<Reason> given = new ArrayList<>();
    private DecidingSteps steps = DecidingSteps.NONE;

    CycleReport(EventGraph graph, Facts facts) {
        this.graph = graph;
        this.facts = facts;
        this.reasons = new Reasons(graph);
    }

    void showTurn(Cycle cycle) {
        Exchange turn = typicalTurn(cycle);
        facts.because(Cause.LOOP).say(headline(cycle)).show(turn.message().sent());
        earlierInTurn(turn)
                .forEach(message -> showMessage(
                        message,
                        message.replies().stream()
                                .findFirst()
                                .map(reply -> ", which returns " + Words.quote(Bodies.reply(reply.body())))
                                .orElse("")));
        showExchange(turn);
        Optional<TracedTask> reaction = turn.response()
                .flatMap(response -> response.deliveries().stream().findFirst());
        if (turn.ending() == Ending.NO_RESPONSE) {
            turn.handler().ifPresent(handler -> showMissingReply(cycle, handler));
        }
        boolean nextTurnShouldDiffer = cycle.ending() == Ending.REFUSED ? !cycle.startsOver() : cycle.resendsData();
        reaction.flatMap(this::exception)
                .or(() -> reaction.filter(
                                _ -> nextTurnShouldDiffer && !turn.message().expectsReply())
                        .flatMap(task -> reasons.forSendingTheSame(task, turn.message())))
                .ifPresent(action -> facts.detail(turn.message().src() + " then" + action));
        steps = stepsOf(turn, reaction);
        facts.decidedBy(steps);
    }

    /** Describes the timer, and adds the fields that it read to those of {@link #showTurn}. */
    void showIdleTimer(IdleTimer timer) {
        facts.detail(timer.sentence());
        var spans = new ArrayList<>(steps.spans());
        spans.add(Span.of(timer.task(), graph.size()));
        facts.decidedBy(new DecidingSteps(steps.occasion() + ", and by that timer", spans));
    }

    private DecidingSteps stepsOf(Exchange turn, Optional<TracedTask> reaction) {
        TracedMessage message = turn.message();
        var spans = new ArrayList<Span>();
        message.sender().ifPresent(sender -> {
            // What came before the task's previous message of this type belongs to another turn or another peer.
            int from = graph.sentBy(sender).stream()
                    .filter(other ->
                            other.sent() < message.sent() && other.type().equals(message.type()))
                    .mapToInt(TracedMessage::sent)
                    .max()
                    .orElse(sender.start());
            spans.add(new Span(sender.number(), from, message.sent()));
        });
        turn.handler().ifPresent(handler -> {
            int end = turn.response().map(TracedMessage::sent).orElseGet(() -> firstPause(handler));
            spans.addAll(DecidingSteps.withWaker(handler, end, graph));
        });
        reaction.ifPresent(task -> spans.add(Span.of(task, firstPause(task))));
        return new DecidingSteps("in the turn " + graph.when(message.sent()), spans);
    }

    private int firstPause(TracedTask task) {
        return Wait.of(graph, task, graph.size()).stream()
                .mapToInt(Wait::start)
                .min()
                .orElse(graph.size());
    }

    /** Mentions background work that succeeds each time, and yet is never done. */
    void showUnfinishedWork(Cycle cycle) {
        TracedMessage request = cycle.last().message();
        facts.detail("Meanwhile, " + request.src() + " sends the same " + Words.quote(request.type()) + " "
                + Words.times(cycle.turns().size()) + graph.where(request.sent()) + reasons.callersOf(request.sent()));
    }

    /** Adds the refusals of the other loops, if they have other conditions. */
    void showOtherRefusals(List<Cycle> cycles) {
        cycles.stream()
                .skip(1)
                .map(this::typicalTurn)
                .filter(this::hasNewReason)
                .limit(MAX_OTHER_REFUSALS)
                .forEach(this::showExchange);
    }

    private String headline(Cycle cycle) {
        Exchange.Channel channel = cycle.last().channel();
        String since = Durations.rounded(
                Math.max(0, graph.nanos(cycle.turns().getFirst().message().sent())));
        String actors = channel.sender().equals(channel.receiver())
                ? channel.sender() + " repeats"
                : channel.sender() + " and " + channel.receiver() + " repeat";
        return "From " + since + " on, " + actors + " this "
                + Words.times(cycle.turns().size());
    }

    /** Returns the latest recorded turn that has the commonest reason. */
    private Exchange typicalTurn(Cycle cycle) {
        List<Exchange> finished = cycle.turns().subList(0, cycle.turns().size() - 1);
        Map<Optional<String>, List<Exchange>> byReason = finished.stream()
                .filter(turn -> graph.stepAt(
                                turn.response().orElse(turn.message()).sent())
                        .isPresent())
                .collect(Collectors.groupingBy(
                        turn -> reason(turn).map(Reason::code), LinkedHashMap::new, Collectors.toList()));
        return byReason.values().stream()
                .max(Comparator.comparing(List::size))
                .orElse(finished)
                .getLast();
    }

    private Optional<Reason> reason(Exchange turn) {
        return turn.response().filter(_ -> turn.ending() == Ending.REFUSED).flatMap(reasons::forRefusal);
    }

    private boolean hasNewReason(Exchange turn) {
        return reason(turn)
                .filter(reason -> given.stream().map(Reason::code).noneMatch(reason.code()::equals))
                .isPresent();
    }

    /** Returns the requests that the same task made since its previous turn, such as the read before a cas. */
    private List<TracedMessage> earlierInTurn(Exchange turn) {
        TracedMessage message = turn.message();
        return message
                .sender()
                .filter(_ -> message.isBetweenServers())
                .map(graph::sentBy)
                .orElse(List.of())
                .reversed()
                .stream()
                .filter(other -> other.sent() < message.sent() && other.expectsReply())
                .takeWhile(other -> !other.type().equals(message.type()))
                .limit(MAX_OTHER_MESSAGES)
                .toList();
    }

    private void showExchange(Exchange turn) {
        showMessage(turn.message(), "");
        turn.response()
                .ifPresent(response ->
                        showMessage(response, reason(turn).map(this::give).orElse("")));
    }

    private void showMessage(TracedMessage message, String rest) {
        String line = reasons.placeOf(message).map(graph::where).orElse("");
        String drop = message.drop()
                .map(fault -> ", but " + FaultPhrases.dropClause(fault))
                .orElse("");
        facts.detail(message.route() + " " + text(message, Math.max(MIN_MESSAGE_WIDTH, ROW_WIDTH - line.length()))
                + line + drop + rest);
        facts.show(message.sent());
    }

    /** The type of a long response is obvious, so its fields get the room. */
    private String text(TracedMessage message, int width) {
        boolean isResponse = message.sender()
                .flatMap(TracedTask::message)
                .filter(request ->
                        request.src().equals(message.dest()) && message.type().startsWith(request.type() + "_"))
                .isPresent();
        String text = isResponse && message.text().length() > width ? Bodies.reply(message.body()) : message.text();
        return "`" + Words.oneLine(text, width) + "`";
    }

    /** Many messages never have a reply. One is missed only if others got one, or if the sender waits or resends. */
    private void showMissingReply(Cycle cycle, TracedTask handler) {
        boolean isMissed =
                cycle.resendsData() || cycle.last().isResponseDue(Exchange.before(graph.size(), graph), graph);
        if (isMissed) {
            String action = exception(handler)
                    .or(() ->
                            Wait.open(graph, handler, graph.size()).map(wait -> " awaits" + graph.where(wait.start())))
                    .or(() -> reasons.forNotReplying(handler).map(this::give))
                    .orElse(" sends no reply");
            facts.detail(handler.node() + "'s handler" + action);
        }
    }

    private Optional<String> exception(TracedTask task) {
        return graph.exceptionOf(task).map(id -> {
            var threw = (Event.Threw) graph.event(id);
            return " throws " + Phrases.exception(threw) + graph.where(id)
                    + (threw.message().isEmpty() ? "" : ": " + Words.quote(threw.message()));
        });
    }

    private String give(Reason reason) {
        given.add(reason);
        return reason.clause();
    }
}
