package bench.explain;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.history.History;
import bench.history.Op;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import sim.event.Event;
import sim.event.Place;
import sim.event.Trace;

/** The output of {@code --trace}: every event of a run, one per line. */
public final class Transcript {
    private final EventGraph graph;

    private Transcript(EventGraph graph) {
        this.graph = graph;
    }

    public static List<String> of(History<?> history, Trace trace) {
        var transcript = new Transcript(EventGraph.of(history, trace));
        return IntStream.range(0, transcript.graph.size())
                .filter(transcript::isShown)
                .mapToObj(transcript::line)
                .toList();
    }

    /** Leaves out the clients' timers, and signals, which the line about the resumed task already shows. */
    private boolean isShown(int id) {
        return switch (graph.event(id)) {
            case Event.Woke woke -> !Endpoints.isClient(woke.node());
            case Event.Ended ended -> !Endpoints.isClient(ended.node());
            case Event.Signalled _ -> false;
            default -> true;
        };
    }

    private String line(int id) {
        return String.format(Locale.ROOT, "%12.6f ms  %s", graph.nanos(id) / 1e6, describe(graph.event(id)));
    }

    private String describe(Event event) {
        return switch (event) {
            case Event.Invoked invoked ->
                invoked.client() + " invokes an operation on " + invoked.server() + ": "
                        + op(invoked.op()).action();
            case Event.Completed completed ->
                completed.client() + " completes its operation, " + result(op(completed.op()));
            case Event.Sent sent -> graph.message(sent.message()) + " is sent" + at(sent.place());
            case Event.Lost lost -> graph.message(lost.message()) + " is lost: " + FaultPhrases.begin(lost.act());
            case Event.Befell befell -> graph.message(befell.message()) + ": " + FaultPhrases.begin(befell.act());
            case Event.Began began -> "begins: " + FaultPhrases.begin(began.act());
            case Event.Over over -> "ends: " + FaultPhrases.begin(over.act());
            case Event.Received received -> graph.message(received.message()) + " arrives: task " + received.task();
            case Event.Woke woke ->
                task(woke.node(), woke.task()) + " starts in the background"
                        + woke.setBy().map(by -> ", scheduled by task " + by).orElse("");
            case Event.Changed changed ->
                task(changed.node(), changed.task()) + ": " + Phrases.change(changed)
                        + at(Optional.ofNullable(changed.place()));
            case Event.Unseen _ ->
                "state changes are omitted from here on because the state is too large; try a shorter --time-limit";
            case Event.Logged logged -> logged.node() + " logs: " + logged.line() + at(logged.place());
            case Event.Declared declared ->
                declared.node() + " declares \"" + declared.name() + "\" to be " + declared.value()
                        + at(declared.place());
            case Event.Synced synced -> synced.node() + " has synced its disk";
            case Event.Awaits awaits -> task(awaits.node(), awaits.task()) + " awaits" + at(awaits.place());
            case Event.Signalled signalled ->
                task(signalled.node(), signalled.task()) + " wakes task " + signalled.waiter();
            case Event.Resumes resumes -> task(resumes.node(), resumes.task()) + " resumes";
            case Event.Threw threw ->
                task(threw.node(), threw.task())
                        + (threw.isStop() ? " " : " throws " + threw.type() + ": ")
                        + threw.message()
                        + at(threw.frames().stream().findFirst());
            case Event.Ended ended -> task(ended.node(), ended.task()) + " ends";
        };
    }

    private Op<?> op(int index) {
        return graph.history().ops().get(index);
    }

    private static String result(Op<?> completion) {
        var result = completion.error() == null ? String.valueOf(completion.action()) : completion.error();
        return completion.type().name().toLowerCase(Locale.ROOT) + ": " + result;
    }

    private static String task(String node, int number) {
        return node + " task " + number;
    }

    private static String at(Optional<Place> place) {
        return place.map(line -> " (" + line + ")").orElse("");
    }
}
