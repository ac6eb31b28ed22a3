package bench.explain;

import bench.explain.Explanation.Culprit;
import bench.explain.Explanation.Line;
import bench.explain.Explanation.Shrunk;
import bench.explain.QuotedLines.Quote;
import bench.explain.experiment.Experiment;
import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.DecidingSteps;
import bench.explain.finding.Finding;
import bench.explain.finding.Overrun;
import bench.explain.finding.Premise;
import bench.explain.graph.FailedRun;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.pitfall.Pitfall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.event.Event;

/**
 * Everything that is known about a failed run, before it is cut down to fit a screen.
 *
 * @param finding has no cause if {@code experiment} has refuted it
 * @param note says what the judge could not record, or is empty
 */
record Diagnosis(FailedRun run, Finding finding, Optional<Experiment> experiment, QuotedLines source, String note) {
    /** The text apart from the trace and the table of fields. A longer one loses its later steps. */
    private static final int MAX_LINES = 18;

    /** Has room for every step of a cycle of transactions. */
    private static final int LONGEST_PROBLEM = 1_000;

    private static final int QUOTED_FIELDS = 3;

    /** What an explanation says about the original run and about its size. At most one of the last two is not null. */
    record Heading(String subject, long seed, String replay, Shrunk shrunk, Overrun overrun) {}

    /** Returns a diagnosis that begins with the pitfall. The experiment stays only with the cause that it confirms. */
    Diagnosis after(Pitfall pitfall) {
        Finding both =
                pitfall.before(finding, experiment.filter(Experiment::confirms).isPresent(), run.graph());
        return new Diagnosis(run, both, experiment.filter(_ -> both.cause().equals(finding.cause())), source, note);
    }

    /** Returns the steps whose fields are listed: those that broke an invariant, or that decided and have no slice. */
    DecidingSteps steps() {
        boolean isExplained = finding.cause().isPresent() || finding.suspect().isPresent();
        boolean needsFields =
                run.anomaly().breaksInvariant() ? !isExplained || !isSliced() : finding.showsDecision() && !isSliced();
        return needsFields ? finding.steps() : DecidingSteps.NONE;
    }

    /** Whether the finding could follow values through all of the node's code. */
    private boolean isSliced() {
        return !finding.cause().equals(Optional.of(Cause.LOOP))
                && run.graph()
                        .recording()
                        .filter(recording -> !recording.omitsGivenCode())
                        .isPresent();
    }

    Explanation explanation(Heading heading, FieldTable fields) {
        var why = new ArrayList<>(List.of(finding.statement().split("\n")));
        if (why.getFirst().isEmpty()) {
            why.set(0, problem());
        }
        List<Line> events = Timeline.of(run, finding, heading.shrunk() != null);
        boolean isLimited = !run.anomaly().breaksInvariant();
        while (isLimited && why.size() > 1 && !fits(explanation(heading, events, why, ""))) {
            why.removeLast();
        }
        return explanation(heading, events, why, fields.text());
    }

    private Explanation explanation(Heading heading, List<Line> events, List<String> why, String fields) {
        var cause = finding.cause()
                .filter(each -> each.premise() != Premise.FAULT
                        || !run.graph().effectiveFaults().isEmpty());
        return new Explanation(
                heading.subject(),
                run.anomaly().type(),
                heading.seed(),
                heading.shrunk(),
                heading.overrun(),
                events,
                run.anomaly().text(),
                cause.map(Cause::label).orElse(null),
                (finding.showsDecision() ? "" : Explanation.SEEN) + String.join("\n", why) + note + fields,
                experiment.map(Experiment::sentence).stream().toList(),
                culprits(),
                finding.showsDecision() ? quotes(heading, why, isSliced() ? "" : fields) : List.of(),
                finding.advice()
                        .filter(_ -> cause.equals(finding.cause()))
                        .map(Advice::text)
                        .orElse(null),
                heading.replay());
    }

    private static boolean fits(Explanation explanation) {
        return ExplanationText.of(explanation).size()
                        - ExplanationText.trace(explanation).size()
                <= MAX_LINES;
    }

    /** Returns the first line of the checker's words, as a sentence. */
    private String problem() {
        String text =
                Phrases.abbreviate(run.anomaly().text().lines().findFirst().orElse(""), LONGEST_PROBLEM);
        return text.matches(".*[.!…]") ? text : text + ".";
    }

    /** A reader takes a quoted line as blamed, so only the text about a decision gets quotes. */
    private List<Quote> quotes(Heading heading, List<String> why, String fields) {
        Stream<String> ofCosts = Stream.ofNullable(heading.overrun())
                .flatMap(overrun -> overrun.costs().stream())
                .map(cost -> String.valueOf(cost.place()));
        String text = Stream.of(why.stream(), fields.strip().lines().limit(1 + QUOTED_FIELDS), ofCosts)
                .flatMap(texts -> texts)
                .collect(Collectors.joining("\n"));
        return source.mentionedIn(text, finding.suspect());
    }

    private List<Culprit> culprits() {
        return finding.culprits().stream()
                .map(id -> run.graph().messageOf(id).map(TracedMessage::sent).orElse(id))
                .distinct()
                .sorted()
                .flatMap(id -> culprit(id).stream())
                .toList();
    }

    private Optional<Culprit> culprit(int id) {
        double millis = run.graph().nanos(id) / 1e6;
        if (run.graph().event(id) instanceof Event.Changed changed) {
            return Optional.of(new Culprit(null, millis, changed.node(), Phrases.change(changed), id));
        }
        return run.graph()
                .messageOf(id)
                .map(message -> new Culprit(message.number(), millis, message.route(), message.text(), id));
    }
}
