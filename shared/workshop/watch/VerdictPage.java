package workshop.watch;

import bench.checker.AnomalyTrait;
import bench.support.Repository;
import java.util.ArrayList;
import java.util.List;
import score.Change;
import score.Goal;
import workshop.ChapterLink;
import workshop.exercise.Exercise;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;

/** Puts a judgement into words. */
final class VerdictPage {
    private VerdictPage() {}

    /**
     * A failed run's verdict ends where its {@link #explanation} will follow.
     *
     * @param changes how a pass moved the figures, if there is an earlier pass to compare it with
     * @param hintsShown how many hints the learner has seen, so that a missed goal can offer the next
     */
    static List<Line> of(Exercise exercise, Judgement judgement, List<Change> changes, int hintsShown) {
        return switch (judgement) {
            case Judgement.Passed passed -> passed(exercise, passed, changes, hintsShown);
            case Judgement.Failed failed -> failed(failed);
            case Judgement.Inconclusive inconclusive ->
                titled("✗ Vacuous: no run failed, but the runs prove nothing", inconclusive.reason());
            case Judgement.NotRunnable notRunnable -> titled("✗ The node cannot be built", notRunnable.message());
            case Judgement.Aborted aborted -> titled("✗ The judge reached no verdict", aborted.message());
        };
    }

    static List<Line> explanation(Judgement.Failed failed, JudgeEvent.Explained explained) {
        var lines = new ArrayList<Line>();
        explained.lines().forEach(text -> lines.addAll(text.isEmpty() ? List.of(Line.BLANK) : Line.allOf(text)));
        if (!failed.problems().stream()
                .map(Judgement.Problem::anomaly)
                .allMatch(AnomalyTrait.FOUND_IN_SOURCE::appliesTo)) {
            lines.add(Line.BLANK);
            lines.add(Line.command("Replay: " + failed.replay()));
        }
        if (explained.canDebug()) {
            lines.add(Line.aside("Add --debug to step through this run in your IDE."));
        }
        return lines;
    }

    /** Stands above the verdict, where a long explanation cannot push it off the screen. */
    static List<Line> noMark(List<String> warning) {
        var lines = new ArrayList<>(List.of(Line.failure(warning.getFirst())));
        warning.stream().skip(1).map(Line::plain).forEach(lines::add);
        lines.add(Line.BLANK);
        return lines;
    }

    private static List<Line> titled(String title, String text) {
        var lines = new ArrayList<>(List.of(Line.failure(title), Line.BLANK));
        lines.addAll(Line.allOf(text));
        return lines;
    }

    private static List<Line> failed(Judgement.Failed failed) {
        var lines = new ArrayList<Line>();
        lines.add(Line.failure("✗ Failed " + failed.seed().kind().withArticle() + ": " + failed.anomaly()));
        lines.add(Line.aside("  " + failed.run()));
        for (Judgement.Problem problem : failed.problems()) {
            String count = problem.count() > 1 ? " (" + problem.count() + " times)" : "";
            lines.addAll(Line.allOf("  " + problem.label() + count + ": " + problem.example()));
        }
        if (!failed.log().isEmpty()) {
            lines.add(Line.plain("  Log: " + failed.log().getFirst()));
            lines.add(Line.aside("  Press " + Action.LOG.key() + " for more of the log."));
        }
        return lines;
    }

    private static List<Line> passed(Exercise exercise, Judgement.Passed passed, List<Change> changes, int hintsShown) {
        var lines = new ArrayList<Line>();
        String title = "✓ Exercise " + exercise.id() + " passed";
        List<String> missed = Goal.missed(exercise.goals(), passed.samples().figures());
        if (missed.isEmpty()) {
            lines.add(Line.success(title));
        } else {
            lines.add(Line.heading(title + ", but misses its goal"));
            missed.forEach(miss -> lines.add(Line.plain("  " + miss)));
            lines.add(Pages.offerOfHint(exercise, hintsShown));
            lines.add(Line.BLANK);
        }
        passed.runs().forEach(run -> lines.add(Line.aside("  " + run)));
        lines.add(Line.BLANK);
        lines.addAll(FigureTable.of(passed, changes, Scoreboard.of(exercise, Repository.root())));
        lines.add(Line.BLANK);
        lines.add(Line.plain("Chapter: " + ChapterLink.of(exercise)));
        return lines;
    }
}
