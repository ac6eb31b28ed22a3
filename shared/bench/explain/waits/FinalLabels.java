package bench.explain.waits;

import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.Words;
import bench.workload.Administrator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sim.event.Event;
import sim.event.LabelChange;
import sim.fault.NodeSelector;

/** The state in which a cluster is stuck, in the words with which its nodes have labelled themselves. */
final class FinalLabels {
    private static final Set<String> NOT_STATE = Set.of(NodeSelector.GROUP, "role", "term", Administrator.EXCUSED);

    private FinalLabels() {}

    /** Adds a line for each label, and shows the event that led to it. The label that changed last comes first. */
    static void report(EventGraph graph, Facts facts) {
        var latest = new LinkedHashMap<List<String>, LabelChange>();
        graph.trace().labelChanges().forEach(change -> latest.putLast(List.of(change.node(), change.name()), change));
        Map<String, List<LabelChange>> byText = latest.values().stream()
                .filter(label -> !label.value().isEmpty() && !NOT_STATE.contains(label.name()))
                .collect(Collectors.groupingBy(FinalLabels::text, LinkedHashMap::new, Collectors.toList()));
        for (List<LabelChange> alike : List.copyOf(byText.values()).reversed()) {
            LabelChange first = alike.getFirst();
            String nodes = Words.some(alike.stream().map(LabelChange::node).sorted());
            long nanos = graph.nanos(first.position() - 1);
            String since = nanos > 0 ? Phrases.time(nanos) : "the start";
            facts.detail(nodes + " ended with " + Words.quote(text(first)) + ", unchanged since " + since);
            if (nanos > 0) {
                facts.show(changeBehind(first, graph));
            }
        }
    }

    /** In a long run, a task's changes are traced when it ends, and what it has added to a map comes last. */
    private static int changeBehind(LabelChange label, EventGraph graph) {
        int before = label.position() - 1;
        return IntStream.range(before, graph.size())
                .takeWhile(id -> graph.nanos(id) == graph.nanos(before))
                .filter(id -> graph.event(id) instanceof Event.Changed change
                        && change.node().equals(label.node()))
                .max()
                .orElse(before);
    }

    private static String text(LabelChange label) {
        return label.name() + ": " + label.value();
    }
}
