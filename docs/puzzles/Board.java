package puzzles;

import bench.checker.Anomaly;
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

/** One of a puzzle's designs, loaded for one of its setups. Each question about some moves runs new nodes. */
final class Board {
    final Puzzle puzzle;
    final Setup setup;
    final Design design;
    final Task task;
    final Workload<?> workload;
    final Options options;
    final List<StepRule> stepRules;
    final List<Excerpt.Line> code;
    final List<Excerpt.Line> change;

    /** Those of the task that the reader tries to break. */
    private final List<Rule> rules = new ArrayList<>();

    private final Rule assertions;
    private final Nodes nodes;
    private final Nodes probedNodes;

    Board(Path root, Puzzle puzzle, Setup setup, Design design) throws SourceProblem {
        this.puzzle = puzzle;
        this.setup = setup;
        this.design = design;
        Options official = Stage.find(puzzle.stage)
                .orElseThrow()
                .runs()
                .getFirst()
                .with(List.of())
                .options();
        int clients = Math.max(setup.nodeCount, setup.callers.size() + setup.finalReaders.size());
        options = official.scaledTo(setup.nodeCount, clients, official.rate(), official.timeLimit());
        workload = Stage.workloadOf(puzzle.stage).workload();

        task = Stage.taskOf(puzzle.stage);
        rules.addAll(puzzle.rulesIn(task));
        assertions = task.ruleFor(Game.NODE_FAILURE).orElseThrow();
        rules.add(assertions);
        stepRules = task.stepRules().stream()
                .filter(step -> rules.stream().anyMatch(rule -> rule.sentence().equals(step.sentence())))
                .toList();

        NodeSource source = NodeSource.read(root.resolve(design.file));
        nodes = source.load();
        probedNodes = source.loadProbed();
        code = Excerpt.of(source, design.blocks);
        change = Excerpt.of(source, design.changedBlocks);
    }

    String fileName() {
        return Path.of(design.file).getFileName().toString();
    }

    boolean isGoal(Position.Verdict breach) {
        return rules.stream().anyMatch(rule -> rule.sentence().equals(breach.rule()));
    }

    /** Several rules may name an anomaly, and then that of the goal counts. */
    String ruleAgainst(Anomaly anomaly) {
        return rules.stream()
                .filter(rule -> rule.anomalies().contains(anomaly.type()))
                .findFirst()
                .or(() -> task.ruleFor(anomaly.type()))
                .map(Rule::sentence)
                .orElse("A history has no " + anomaly.type() + ".");
    }

    /** Replaces the judge's evidence with the puzzle's own sentence, unless the win is a failure that it does not expect. */
    Position.Verdict narrate(Position.Verdict verdict, Outcome outcome) {
        String story = puzzle.narrator
                .filter(_ -> !verdict.rule().equals(assertions.sentence()))
                .map(narrator -> narrator.apply(outcome))
                .orElse("The judge: " + verdict.story());
        return new Position.Verdict(verdict.rule(), story);
    }

    /** Needs no trace, and so is the cheapest question. */
    Game.Summary summaryAfter(List<Move> moves) {
        return new Game(this, nodes, Recorder.NONE, Game.Steps.OF_THE_GOAL).play(moves, Game::summary);
    }

    /**
     * Returns a rule of the whole task that these moves break. It need not be a win: a wrong Raft node breaks a step
     * rule long before it does the harm that the goal asks for.
     */
    Optional<Position.Verdict> breachAfter(List<Move> moves) {
        return new Game(this, nodes, Recorder.NONE, Game.Steps.ALL)
                .play(moves, Game::breaches).stream().findFirst();
    }

    Position positionAfter(List<Move> moves) {
        Trace trace = Trace.withoutLines(Long.MAX_VALUE);
        return new Game(this, nodes, trace, Game.Steps.OF_THE_GOAL).play(moves, game -> game.position(trace));
    }

    /** Returns the lines that the last move lights up. The trace counts time in moves, to look closely only at that. */
    List<ActiveLines.Lit> linesOfLast(List<Move> moves) {
        if (code.isEmpty()) {
            return List.of();
        }
        Trace trace = Trace.withLinesFrom(moves.size());
        var game = new Game(this, probedNodes, trace, Game.Steps.OF_THE_GOAL);
        var lines = new ActiveLines(trace, code);
        trace.keepTimeBy(game::movesBegun);
        trace.subscribe(event -> {
            if (event.timeNanos() == moves.size()) {
                lines.note(event);
            }
        });
        return game.play(moves, _ -> lines.lit());
    }
}
