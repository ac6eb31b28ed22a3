package bench.explain;

import bench.explain.QuotedLines.Quote;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.pitfall.Pitfall;
import bench.steps.StepRule;
import bench.steps.Violation;
import bench.steps.Violation.Frame;
import bench.steps.Violation.Note;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import sim.engine.Envelope;

/** Explains a broken step rule: what the step did, the rule, the code that ran, and then the steps that led there. */
record RuleStory(Violation violation, EventGraph graph, QuotedLines source, Optional<Pitfall> pitfall) {
    private static final int MAX_FRAMES = 2;

    Explanation explanation(Diagnosis.Heading heading, FieldTable fields) {
        Note step = violation.story().getLast();
        List<Frame> frames = step.stack().stream()
                .filter(frame -> source.quote(frame.place()).isPresent())
                .limit(MAX_FRAMES)
                .toList();
        List<Quote> quotes = frames.reversed().stream()
                .flatMap(frame -> source.quote(frame.place()).stream())
                .distinct()
                .toList();
        String problem = violation.fact() + "\n" + violation.citation();
        var steps = new RuleSteps(violation.story(), graph);
        return new Explanation(
                heading.subject(),
                StepRule.ANOMALY,
                heading.seed(),
                heading.shrunk(),
                null,
                steps.trace(),
                problem,
                StepRule.ANOMALY,
                pitfall.map(found -> found.statement(graph) + "\n").orElse("") + problem + "\n"
                        + whereabouts(step, frames) + fields.text(),
                List.of(),
                List.of(steps.culprit()),
                quotes,
                null,
                heading.replay());
    }

    private String whereabouts(Note step, List<Frame> frames) {
        String occasion = step.command()
                .map(command -> "While applying " + command)
                .or(() -> step.message().map(RuleStory::occasionOf))
                .orElse("After a timer");
        String calls = frames.reversed().stream()
                .map(frame -> frame.method().equals("new") ? "the constructor" : frame.method() + "()")
                .distinct()
                .collect(Collectors.joining(" > "));
        String place = frames.isEmpty()
                ? ""
                : ", in " + calls + " at line " + frames.getFirst().place().line();
        List<String> keepers = violation.rule().methods().stream()
                .filter(source::mentions)
                .map(method -> method + "()")
                .filter(method -> !calls.contains(method))
                .toList();
        String advice = keepers.isEmpty()
                ? ""
                : (frames.isEmpty() ? " Look at " : " Look also at ") + Phrases.list(keepers) + ".";
        return occasion + ": " + step.effect() + place + "." + advice;
    }

    private static String occasionOf(Envelope message) {
        String type = message.message().type();
        return type.equals("init") ? "While restarting" : "While handling " + type + " from " + message.src();
    }
}
