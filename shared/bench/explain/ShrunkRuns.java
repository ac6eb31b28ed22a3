package bench.explain;

import bench.explain.Explanation.Shrunk;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.history.Op;
import bench.run.Failure;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Json;

/** Counts what is left of a run after shrinking. */
final class ShrunkRuns {
    private ShrunkRuns() {}

    static Shrunk summary(Failure shrunk, EventGraph graph, int runs, boolean isPartial) {
        var faults = graph.effectiveFaults().stream().map(act -> FaultPhrases.noun(act.fault()));
        int nodes = shrunk.trial().options().nodeCount();
        return new Shrunk(nodes, counted(operations(shrunk)), counted(faults), shrunk.seed(), runs, isPartial);
    }

    private static Stream<String> operations(Failure shrunk) {
        var script = shrunk.trial().script();
        if (script.isPresent()) {
            return script.get().cues().stream()
                    .map(cue -> Json.typeOf(cue.action().getClass()));
        }
        var history = shrunk.outcome().history();
        return history.ops().subList(0, history.finalPhase()).stream()
                .filter(op -> op.type() == Op.Type.INVOKE)
                .map(Op::f);
    }

    private static List<String> counted(Stream<String> nouns) {
        return nouns
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(entry -> Phrases.count(entry.getValue(), entry.getKey()))
                .toList();
    }
}
