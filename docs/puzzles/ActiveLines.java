package puzzles;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import sim.event.Event;
import sim.event.Place;
import sim.event.Trace;
import sim.runtime.NodeCode;

/**
 * Collects the lines of an excerpt that sent a message or changed a field during one move, together with the lines that
 * called them. The kernel sends a handler's reply, so for a reply these are the {@code return} statements that made it.
 */
final class ActiveLines {
    /**
     * A line that lights up.
     *
     * @param index its position in the excerpt
     * @param nodes those that ran it
     */
    record Lit(int index, List<String> nodes) {}

    private final Trace trace;
    private final List<Excerpt.Line> code;
    private final List<Set<String>> nodesByLine = new ArrayList<>();
    private final Set<Integer> newTasks = new HashSet<>();
    private final Set<Integer> replyingTasks = new HashSet<>();

    ActiveLines(Trace trace, List<Excerpt.Line> code) {
        this.trace = trace;
        this.code = code;
        code.forEach(_ -> nodesByLine.add(new TreeSet<>()));
    }

    /** Must run in the task that caused the event, because it reads that task's stack. */
    void note(Event event) {
        switch (event) {
            case Event.Received request -> newTasks.add(request.task());
            case Event.Changed change -> {
                light(
                        change.node(),
                        Optional.ofNullable(change.place()).stream().toList(),
                        _ -> true);
                light(change.node(), callers(), _ -> true);
            }
            case Event.Sent sent -> {
                List<Place> callers = callers();
                light(sent.content().src(), callers, _ -> true);
                if (callers.isEmpty()) {
                    sent.task().ifPresent(replyingTasks::add);
                }
            }
            case Event.Ended end when replyingTasks.contains(end.task()) -> noteReply(end);
            default -> {}
        }
    }

    /** A task that began in an earlier move has run most of its lines then. */
    private void noteReply(Event.Ended end) {
        light(end.node(), end.place().stream().toList(), _ -> true);
        if (newTasks.contains(end.task())) {
            light(
                    end.node(),
                    trace.linesRun(end.task()),
                    line -> line.text().strip().startsWith("return "));
        }
    }

    private static List<Place> callers() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackFrame::toStackTraceElement)
                        .filter(frame -> NodeCode.LOADER.equals(frame.getClassLoaderName()))
                        .map(frame -> new Place(frame.getFileName(), frame.getLineNumber()))
                        .toList());
    }

    private void light(String node, List<Place> places, Predicate<Excerpt.Line> isWanted) {
        for (int index = 0; index < code.size(); index++) {
            Excerpt.Line line = code.get(index);
            if (places.contains(new Place(line.file(), line.number())) && isWanted.test(line)) {
                nodesByLine.get(index).add(node);
            }
        }
    }

    List<Lit> lit() {
        var lit = new ArrayList<Lit>();
        for (int index = 0; index < code.size(); index++) {
            if (!nodesByLine.get(index).isEmpty()) {
                lit.add(new Lit(index, List.copyOf(nodesByLine.get(index))));
            }
        }
        return lit;
    }
}
