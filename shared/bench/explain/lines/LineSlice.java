package bench.explain.lines;

import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import bench.explain.lines.mutation.Program;
import bench.explain.lines.mutation.Site;
import bench.trace.Event;
import bench.trace.Place;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ranks the lines that a failure may depend on. A line's score is the product of how close its tasks are to the
 * checker's evidence and how much the line decides: a state change or a condition outweighs a call that only passes
 * its arguments on.
 */
final class LineSlice {
    private static final double CAUSED_BY_EVIDENCE = 1.0;
    private static final double BEFORE_EVIDENCE = 0.8;
    private static final double ELSEWHERE = 0.5;

    private static final double CHANGES_STATE = 3;
    private static final double SENDS = 2;
    private static final double BRANCHES = 2;
    private static final double COMPUTES = 1.5;
    private static final double OTHER = 1;

    private LineSlice() {}

    /** Returns the lines, most suspect first. */
    static List<Place> of(FailedRun run, Program program) {
        Map<Place, Double> relevance = relevance(run);
        Map<Place, Double> weights = new LinkedHashMap<>();
        for (Site site : program.sites()) {
            if (site.isInConstructor() || site.isInStaticInitialiser()) {
                relevance.putIfAbsent(site.place(), ELSEWHERE);
            }
            if (relevance.containsKey(site.place()) && !site.mutations().isEmpty()) {
                weights.merge(site.place(), weight(site), Math::max);
            }
        }
        EventGraph graph = run.graph();
        graph.idsOf(Event.Changed.class)
                .forEach(id -> graph.placeOf(id).ifPresent(line -> weights.merge(line, CHANGES_STATE, Math::max)));
        for (TracedMessage message : graph.messages()) {
            if (message.isBetweenServers() && !message.isReply()) {
                message.place().ifPresent(line -> weights.merge(line, SENDS, Math::max));
            }
        }
        return weights.keySet().stream()
                .sorted(Comparator.comparingDouble(
                        line -> -weights.get(line) * relevance.getOrDefault(line, ELSEWHERE)))
                .toList();
    }

    private static double weight(Site site) {
        return switch (site.instruction()) {
            case BranchInstruction branch when branch.opcode() != Opcode.GOTO -> BRANCHES;
            case OperatorInstruction _ -> COMPUTES;
            default -> OTHER;
        };
    }

    /** Returns each line that ran, with the relevance of the most relevant task that ran it. */
    private static Map<Place, Double> relevance(FailedRun run) {
        EventGraph graph = run.graph();
        Set<TracedMessage> requests = new HashSet<>();
        BitSet past = new BitSet();
        for (TracedOperation operation : run.evidence()) {
            requests.addAll(operation.requests());
            past.or(graph.past(operation.completed().orElse(operation.invoked())));
        }
        Set<TracedTask> caused = new HashSet<>();
        Map<Place, Double> relevance = new HashMap<>();
        for (TracedTask task : graph.tasks()) {
            boolean isCaused = task.message().filter(requests::contains).isPresent()
                    || task.message().flatMap(TracedMessage::sender).filter(caused::contains).isPresent()
                    || task.setBy().filter(caused::contains).isPresent();
            if (isCaused) {
                caused.add(task);
            }
            double score = isCaused ? CAUSED_BY_EVIDENCE : past.get(task.start()) ? BEFORE_EVIDENCE : ELSEWHERE;
            graph.trace().linesRun(task.number()).forEach(line -> relevance.merge(line, score, Math::max));
        }
        return relevance;
    }
}
