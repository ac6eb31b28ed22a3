package puzzles;

import bench.run.Stage;
import bench.run.Stages;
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
        workload = Stage.workloadOf(puzzle.stage);

        Task task = Stages.task(puzzle.stage);
        rules.addAll(puzzle.rulesIn(task));
        assertions = task.ruleFor(Game.NODE_FAILURE).orElseThrow();
        rules.add(assertions);
        stepRules = Stages.task(puzzle.stage).stepRules().stream()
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

    /** Whether any rule is about what the clients see. */
    boolean judgesHistory() {
        return rules.stream()
                .anyMatch(rule -> !rule.equals(assertions) && !rule.anomalies().contains(StepRule.ANOMALY));
    }

    Optional<Position.Verdict> verdictOn(String anomaly, String evidence) {
        return rules.stream()
                .filter(rule -> rule.anomalies().contains(anomaly))
                .findFirst()
                .map(rule -> new Position.Verdict(rule.sentence(), evidence));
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
        return new Game(this, nodes, Recorder.NONE).play(moves, Game::summary);
    }

    Position positionAfter(List<Move> moves) {
        Trace trace = Trace.withoutLines(Long.MAX_VALUE);
        return new Game(this, nodes, trace).play(moves, game -> game.position(trace));
    }

    /** Returns the lines that the last move lights up. The trace counts time in moves, to look closely only at that. */
    List<ActiveLines.Lit> linesOfLast(List<Move> moves) {
        if (code.isEmpty()) {
            return List.of();
        }
        Trace trace = Trace.withLinesFrom(moves.size());
        var game = new Game(this, probedNodes, trace);
        var lines = new ActiveLines(trace, code);
        trace.keepTimeBy(game::movesBegun);
        trace.leaveStepsTo(() -> true); // It then skips the slow search for the lines that read fields.
        trace.subscribe(event -> {
            if (event.timeNanos() == moves.size()) {
                lines.note(event);
            }
        });
        return game.play(moves, _ -> lines.lit());
    }
}
