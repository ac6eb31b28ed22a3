package bench.explain;

import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
import sim.fault.NodeChange;

/** When each partition, crash and other fault with a beginning and an end was in force. */
final class LastingFaults {
    /** The events at which a fault began and ended. One that never ended has an end beyond the last event. */
    record Span(Act act, int begin, int end) {
        boolean covers(int event) {
            return begin < event && event < end;
        }
    }

    private final EventGraph graph;
    private final List<Span> spans = new ArrayList<>();
    private final Map<Integer, Span> byEvent = new HashMap<>();

    LastingFaults(EventGraph graph) {
        this.graph = graph;
        var ends = new HashMap<Act, Integer>();
        for (int id = graph.size() - 1; id >= 0; id--) {
            if (graph.event(id) instanceof Event.Over over) {
                ends.put(over.act(), id);
            } else if (graph.event(id) instanceof Event.Began(long _, Act act) && !separatesNobody(act)) {
                // Adding, retiring or wiping a node takes no time.
                int end = act.effect() instanceof NodeChange ? id : ends.getOrDefault(act, graph.size());
                var span = new Span(act, id, end);
                spans.addFirst(span);
                byEvent.put(id, span);
                byEvent.put(end, span);
            }
        }
        byEvent.remove(graph.size());
    }

    private static boolean separatesNobody(Act act) {
        return act.effect() instanceof Cut cut && !cut.separatesSomebody();
    }

    Stream<Span> all() {
        return spans.stream();
    }

    /** Returns the events at which a fault begins or ends. */
    Stream<Integer> events() {
        return byEvent.keySet().stream();
    }

    /** Returns the fault that begins or ends at an event. */
    Optional<Span> at(int event) {
        return Optional.ofNullable(byEvent.get(event));
    }

    Stream<Span> inForceAt(int event) {
        return all().filter(span -> span.covers(event));
    }

    /** If a partition ends at this event, returns the one that begins at the same instant. */
    Optional<Span> successorAt(int event) {
        return at(event)
                .filter(span -> span.end() == event && span.act().effect() instanceof Cut)
                .flatMap(span -> all().filter(
                                next -> next.end() > event && next.act().effect() instanceof Cut)
                        .filter(next -> graph.nanos(next.begin()) == graph.nanos(event))
                        .findFirst());
    }

    /** Puts a beginning or an end into words. "Heals" or "restarts" would be false while a like fault is in force. */
    String describe(int event) {
        Span span = byEvent.get(event);
        String name = FaultPhrases.begin(span.act());
        if (event == span.begin()) {
            boolean replaces = all().anyMatch(old -> successorAt(old.end()).equals(Optional.of(span)));
            return replaces ? name + ", in place of the one before" : name;
        }
        if (successorAt(event).isPresent()) {
            return "another partition takes its place";
        }
        return inForceAt(event)
                .filter(other -> overlaps(span.act().effect(), other.act().effect()))
                .findFirst()
                .map(other -> "end of \"" + name + "\", but not of \"" + FaultPhrases.begin(other.act()) + "\"")
                .orElse(FaultPhrases.end(span.act()));
    }

    private static boolean overlaps(Effect ending, Effect other) {
        if (ending instanceof Effect.OfNode ofNode) {
            boolean isAlike = other.getClass() == ending.getClass()
                    && ((Effect.OfNode) other).node().equals(ofNode.node());
            return isAlike || other.crashes(ofNode.node());
        }
        if (ending instanceof Effect.PowerLoss && other instanceof Effect.Crash) {
            return true;
        }
        return other.getClass() == ending.getClass() && !(ending instanceof EarlyTimer);
    }
}
