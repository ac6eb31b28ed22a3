package puzzles;

import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Explores the puzzles for the site. */
public final class Puzzles {
    /** In the order of their levels. */
    public static final List<Puzzle> ALL = List.of(
            new LoseAValue(),
            new MissAnAdd(),
            new OvertakeACopy(),
            new TrustAStaleCache(),
            new SkipAMessage(),
            new SplitTheReplicas(),
            new ElectTwoLeaders(),
            new LoseACommit(),
            new VoteTwice(),
            new SeeHalfATransaction(),
            new OverwriteAMajority());

    private static final int VERSION = 3;
    private static final int RANDOM_SAMPLES = 3;

    /**
     * @param order the puzzle's index in {@link #ALL}
     * @param samples for each design, games that the browser's test plays again. The site does not get them.
     */
    public record Explored(int order, PageData page, List<List<Sample>> samples) {}

    record PageData(
            int version,
            Heading heading,
            Optional<Heading> next,
            String goal,
            String legend,
            String repairLegend,
            List<DesignData> designs) {}

    record Heading(String name, String stage, String title, String page, String exercise) {
        Heading(Puzzle puzzle) {
            this(puzzle.name(), puzzle.stage, puzzle.title, puzzle.page, puzzle.exercise);
        }
    }

    /** @param checksum changes if the numbers in a shared address come to mean other moves */
    record DesignData(
            Design.Kind kind,
            String title,
            Optional<String> level,
            String file,
            String hint,
            String explanation,
            String spoiledExercise,
            List<Excerpt.Line> code,
            List<Excerpt.Line> change,
            SetupData setup,
            String checksum,
            Exploration.Graph graph) {}

    record SetupData(
            String situation,
            List<String> nodes,
            List<String> cutLink,
            List<String> fields,
            Map<Move.Kind, Integer> budget) {}

    /** A game that was played in the simulator, without the graph. */
    record Sample(List<Step> steps) {}

    record Step(Move move, Position position, List<ActiveLines.Lit> lines, String effect) {}

    private Puzzles() {}

    /** Returns the files of a puzzle's designs, relative to the repository. */
    public static List<String> nodeFiles(Puzzle puzzle) {
        return puzzle.designs.stream().map(design -> design.file).toList();
    }

    /** @throws IllegalStateException if a wrong design cannot be broken, or the solution can */
    public static Explored explore(Path root, Puzzle puzzle) {
        try {
            return exploreDesigns(root, puzzle);
        } catch (SourceProblem | IllegalStateException | IllegalArgumentException e) {
            throw new IllegalStateException("docs/puzzles/" + puzzle.name() + ".java: " + e.getMessage(), e);
        }
    }

    private static Explored exploreDesigns(Path root, Puzzle puzzle) throws SourceProblem {
        Design solution = puzzle.solutionDesign();
        if (!puzzle.setupOf(solution).equals(puzzle)) {
            exploreAndJudge(new Board(root, puzzle, puzzle, solution));
        }
        var designs = new ArrayList<DesignData>();
        var samples = new ArrayList<List<Sample>>();
        for (Design design : puzzle.designs) {
            var board = new Board(root, puzzle, puzzle.setupOf(design), design);
            Exploration exploration = exploreAndJudge(board);
            designs.add(dataOf(board, exploration.graph()));
            samples.add(samples(board, exploration));
        }
        int order = ALL.indexOf(puzzle);
        Optional<Heading> next = ALL.stream().skip(order + 1).findFirst().map(Heading::new);
        var page = new PageData(
                VERSION, new Heading(puzzle), next, puzzle.goal, puzzle.legend, puzzle.repairLegend, designs);
        return new Explored(order, page, samples);
    }

    private static Exploration exploreAndJudge(Board board) {
        var exploration = new Exploration(board);
        Optional<List<Move>> win = exploration.shortestWin();
        if (board.design.kind == Design.Kind.SOLUTION && win.isPresent()) {
            throw new IllegalStateException("these moves break the solution: " + win.get());
        }
        if (board.design.kind == Design.Kind.SOLUTION) {
            exploration.firstBreach().ifPresent(breach -> {
                throw new IllegalStateException("the solution breaks another rule of the task after " + breach);
            });
        }
        if (board.design.kind != Design.Kind.SOLUTION && win.orElse(List.of()).isEmpty()) {
            throw new IllegalStateException("no moves break " + board.fileName());
        }
        return exploration;
    }

    private static DesignData dataOf(Board board, Exploration.Graph graph) {
        Design design = board.design;
        Setup setup = board.setup;
        String moves = graph.moves() + " "
                + graph.positions().stream()
                        .map(position -> List.of(position.moves(), position.next()))
                        .toList();
        return new DesignData(
                design.kind,
                design.title,
                board.puzzle.levelOf(design),
                board.fileName(),
                design.hint,
                design.explanation,
                design.spoiledExercise,
                board.code,
                board.change,
                new SetupData(setup.situation, setup.nodeIds(), setup.cutLink, Fields.namesIn(setup), setup.budget),
                Integer.toUnsignedString(moves.hashCode(), Character.MAX_RADIX),
                graph);
    }

    private static List<Sample> samples(Board board, Exploration exploration) {
        Stream<List<Move>> randomGames = IntStream.range(0, RANDOM_SAMPLES)
                .mapToObj(SplittableRandom::new)
                .map(random -> exploration.game(random::nextInt));
        return Stream.concat(exploration.shortestWin().stream(), randomGames)
                .map(moves -> sample(board, moves))
                .toList();
    }

    private static Sample sample(Board board, List<Move> moves) {
        var steps = new ArrayList<Step>();
        Position before = board.positionAfter(List.of());
        for (int count = 1; count <= moves.size(); count++) {
            List<Move> made = moves.subList(0, count);
            var turn = new Turn(before, made.getLast(), board.positionAfter(made));
            steps.add(new Step(turn.move(), turn.after(), board.linesOfLast(made), turn.describe(board.setup)));
            before = turn.after();
        }
        return new Sample(steps);
    }
}
