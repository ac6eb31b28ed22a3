package puzzles;

import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.steps.StepRule;
import bench.task.Rule;
import bench.task.Task;
import bench.workload.Options;
import bench.workload.Workload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.event.Recorder;
import sim.event.Trace;

/**
 * A puzzle with one of its two designs loaded.
 *
 * @param rules those of the task that the reader tries to break
 */
record Board(Puzzle puzzle, Path file, Nodes nodes, Workload<?> workload, Options options, List<Rule> rules) {
    static Board load(Puzzle puzzle, Path file) throws SourceProblem {
        Options official = Stage.find(puzzle.stage)
                .orElseThrow()
                .runs()
                .getFirst()
                .with(List.of())
                .options();
        int clients = Math.max(puzzle.nodeCount, puzzle.callers.size() + puzzle.finalReaders.size());
        Task task = Task.of(puzzle.stage).orElseThrow();
        var rules = new ArrayList<Rule>();
        puzzle.ruleBeginnings.forEach(beginning -> rules.add(ruleOf(task, beginning)));
        rules.add(task.ruleFor(Game.NODE_FAILURE).orElseThrow());
        return new Board(
                puzzle,
                file,
                NodeSource.read(file).load(),
                Stage.workloadOf(puzzle.stage),
                official.scaledTo(puzzle.nodeCount, clients, official.rate(), official.timeLimit()),
                rules);
    }

    private static Rule ruleOf(Task task, String beginning) {
        return task.rules().stream()
                .filter(rule -> rule.isEnforced() && rule.sentence().startsWith(beginning))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no rule of the task begins with \"" + beginning + "\""));
    }

    List<StepRule> stepRules() {
        return StepRule.upTo(puzzle.stage).stream()
                .filter(step -> rules.stream().anyMatch(rule -> rule.sentence().equals(step.sentence())))
                .toList();
    }

    Optional<Position.Verdict> verdictOn(String anomaly, String evidence) {
        return rules.stream()
                .filter(rule -> rule.anomalies().contains(anomaly))
                .findFirst()
                .map(rule -> new Position.Verdict(rule.sentence(), evidence));
    }

    /** Runs new nodes through the moves, and returns what the reader would see. */
    Position positionAfter(List<Move> moves) {
        Trace trace = Trace.withoutLines(Long.MAX_VALUE);
        return new Game(this, trace).play(moves, game -> game.position(Fields.of(trace, puzzle.fields)));
    }

    /** Runs new nodes through the moves, untraced. Two games have the same result if only independent moves differ. */
    String fingerprintAfter(List<Move> moves) {
        return new Game(this, Recorder.NONE).play(moves, Game::fingerprint);
    }
}
