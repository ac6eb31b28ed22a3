package bench.explain.lines;

import bench.explain.graph.FailedRun;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import sim.event.Place;

/** Rates the lines that ran by what they did in the run. */
final class Coverage {
    private static final String LEAVES_NORMAL_FLOW = ".*\\b((continue|break|catch)\\b|return;).*";

    private Coverage() {}

    /**
     * Returns the lines with logic that ran outside constructors. A line gets a point for each of these: it branches,
     * it leaves the normal flow, it handles an exception, it discards a result, and some run of its method skipped it.
     */
    static Map<Place, Integer> points(FailedRun run, Program program) {
        Map<Place, Integer> tasks = new HashMap<>();
        for (var task : run.graph().tasks()) {
            run.graph().trace().linesRun(task.number()).forEach(line -> tasks.merge(line, 1, Integer::sum));
        }
        List<Site> ran = program.sites.stream()
                .filter(site -> tasks.containsKey(site.place()) && !site.isInInitialiser())
                .toList();
        Map<MethodModel, Integer> tasksByMethod = new IdentityHashMap<>();
        ran.forEach(site -> tasksByMethod.merge(site.method(), tasks.get(site.place()), Math::max));

        Predicate<Site> leaves = site -> program.text(site.place()).matches(LEAVES_NORMAL_FLOW);
        List<Predicate<Site>> criteria = List.of(
                site -> site.instruction().opcode().name().matches("IF.*|GOTO"),
                leaves,
                site -> program.text(site.place()).contains("catch ("),
                site -> site.instruction().opcode() == Opcode.POP,
                site -> tasks.get(site.place()) < tasksByMethod.get(site.method()));
        Map<Place, Integer> points = new LinkedHashMap<>();
        ran.stream().filter(leaves.or(Coverage::computes)).forEach(site -> points.put(site.place(), 0));
        for (Predicate<Site> criterion : criteria) {
            var lines = ran.stream().filter(criterion).map(site -> site.place()).distinct();
            lines.forEach(line -> points.computeIfPresent(line, (_, count) -> count + 1));
        }
        return points;
    }

    /** A line that only builds an object, returns a value or logs has no such instruction. */
    private static boolean computes(Site site) {
        if (site.instruction() instanceof InvokeInstruction call) {
            return !call.name().stringValue().matches("<init>|log|valueOf");
        }
        String opcode = site.instruction().opcode().name();
        return opcode.matches("IF.*|ATHROW|PUT.*|IINC|.(ADD|SUB|MUL|DIV|REM|SHL|OR|AND)|.*SWITCH");
    }
}
