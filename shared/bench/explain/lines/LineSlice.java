package bench.explain.lines;

import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import bench.trace.Place;
import java.lang.classfile.instruction.BranchInstruction;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Ranks the lines that ran by how much they decide, and by whether they ran before the checker's evidence. */
final class LineSlice {
    private static final double CHANGES_STATE = 3;
    private static final double BRANCHES = 2;
    private static final double OTHER = 1;

    /** Applies to the lines that ran outside the causal past of the evidence, or in a constructor. */
    private static final double REMOTE = 0.6;

    private LineSlice() {}

    /** Returns the lines, most suspect first. {@code onlyLogic} keeps only conditions and state changes. */
    static List<Place> of(FailedRun run, Program program, boolean onlyLogic) {
        EventGraph graph = run.graph();
        BitSet past = new BitSet();
        for (TracedOperation operation : run.evidence()) {
            past.or(graph.past(operation.completed().orElse(operation.invoked())));
        }
        Map<Place, Double> closeness = new HashMap<>();
        for (TracedTask task : graph.tasks()) {
            double factor = past.get(task.start()) ? 1 : REMOTE;
            graph.trace().linesRun(task.number()).forEach(line -> closeness.merge(line, factor, Math::max));
        }
        Map<Place, Double> weights = new LinkedHashMap<>();
        for (Site site : program.sites) {
            boolean isInitialiser = site.method.methodName().stringValue().startsWith("<");
            if (isInitialiser || closeness.containsKey(site.place)) {
                weights.merge(site.place, site.instruction instanceof BranchInstruction ? BRANCHES : OTHER, Math::max);
            }
        }
        graph.idsOf(Event.Changed.class)
                .forEach(id -> graph.placeOf(id).ifPresent(line -> weights.put(line, CHANGES_STATE)));
        return weights.keySet().stream()
                .filter(line -> !onlyLogic || weights.get(line) > OTHER)
                .sorted(Comparator.comparingDouble(line -> -weights.get(line) * closeness.getOrDefault(line, REMOTE)))
                .toList();
    }
}
