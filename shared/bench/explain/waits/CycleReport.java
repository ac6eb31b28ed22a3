package bench.explain.waits;

import bench.explain.finding.Cause;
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
        if (turn.ending() == Ending.NO_RESPONSE) {
            turn.handler().ifPresent(this::showIgnoring);
        } else if (!turn.message().expectsReply() && !(turn.ending() == Ending.REFUSED && cycle.startsOver())) {
            turn.response()
                    .flatMap(response -> response.deliveries().stream().findFirst())
                    .ifPresent(task -> showReaction(cycle, turn, task));
        }
    }

    /** Mentions background work that succeeds each time, and yet is never done. */
    void showUnfinishedWork(Cycle cycle) {
        TracedMessage request = cycle.last().message();
        facts.detail("Meanwhile, " + request.src() + " sends the same " + Words.quote(request.type()) + " "
                + Words.times(cycle.turns().size()) + graph.where(request.sent()) + reasons.callersOf(request.sent()));
    }

    /** Adds what the turns have in common, and the refusals of the other loops if they have other conditions. */
    void showDetails(List<Cycle> cycles) {
        showFixedFields(cycles.getFirst());
        cycles.stream()
                .skip(1)
                .map(this::typicalTurn)
                .filter(this::hasNewReason)
                .limit(MAX_OTHER_REFUSALS)
                .forEach(this::showExchange);
        reasons.derive(given, facts);
    }

    private String headline(Cycle cycle) {
        Exchange.Channel channel = cycle.last().channel();
        String since = Phrases.time(
                Math.max(0, graph.nanos(cycle.turns().getFirst().message().sent())));
        String actors = channel.sender().equals(channel.receiver())
                ? channel.sender() + " repeats"
                : channel.sender() + " and " + channel.receiver() + " repeat";
        return "From " + since + " on, " + actors + " this "
                + Words.times(cycle.turns().size());
    }

    private void showFixedFields(Cycle cycle) {
        if (!cycle.fixed().isEmpty()) {
            facts.detail("Every turn has the same "
                    + Phrases.list(cycle.fixedNames().stream().map(Words::quote).toList()));
        }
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

    private void showIgnoring(TracedTask handler) {
        String action = exception(handler)
                .or(() -> request(handler))
                .or(() -> reasons.forEnding(handler).map(this::give))
                .orElseGet(() -> lastLine(handler));
        facts.detail(handler.node() + " does not respond. It" + action);
    }

    /** Says what the sender does with the response. */
    private void showReaction(Cycle cycle, Exchange turn, TracedTask task) {
        boolean shouldMoveOn = cycle.ending() == Ending.REFUSED || cycle.resendsData();
        exception(task)
                .or(() -> reasons.forSendingTheSame(task, turn.message())
                        .filter(_ -> shouldMoveOn)
                        .map(this::give))
                .or(() -> reasons.forChangingNothing(task, turn.message(), cycle.fixedNames())
                        .map(this::give))
                .or(() -> reasons.lastLineOf(task).map(place -> " gets as far as " + graph.name(place)))
                .ifPresent(action -> facts.detail(task.node() + " then" + action));
    }

    private Optional<String> exception(TracedTask task) {
        return graph.exceptionOf(task).map(id -> {
            var threw = (Event.Threw) graph.event(id);
            return " throws " + Phrases.exception(threw) + graph.where(id)
                    + (threw.message().isEmpty() ? "" : ": " + Words.quote(threw.message()));
        });
    }

    private Optional<String> request(TracedTask task) {
        return graph.sentBy(task).stream()
                .findFirst()
                .map(sent -> " sends " + Words.quote(sent.type()) + " to " + sent.dest() + graph.where(sent.sent()));
    }

    private String lastLine(TracedTask task) {
        Optional<Wait> open = Wait.of(graph, task, graph.size()).stream()
                .filter(wait -> wait.wokenBy().isEmpty())
                .findFirst();
        return open.map(wait -> " awaits" + graph.where(wait.start()))
                .orElseGet(() -> " handles the message"
                        + reasons.lastLineOf(task)
                                .map(place -> " up to " + graph.name(place))
                                .orElse(""));
    }

    private String give(Reason reason) {
        given.add(reason);
        return reason.clause();
    }
}
