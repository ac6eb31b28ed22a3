package puzzles;

import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Explores the chapters' puzzles for the site. */
public final class Puzzles {
    public static final List<Puzzle> ALL = List.of(
            new LoseAValue(),
            new MissAnAdd(),
            new OvertakeACopy(),
            new SkipAMessage(),
            new SplitTheReplicas(),
            new ElectTwoLeaders(),
            new LoseACommit(),
            new VoteTwice());

    private static final int VERSION = 1;
    private static final int SAMPLES = 8;

    /** @param samples for each design, games that the browser's test plays again. The site does not get them. */
    public record Explored(PageData page, List<List<Sample>> samples) {}

    /** @param designs the first attempt and the solution */
    record PageData(
            int version,
            String goal,
            String hint,
            String defence,
            List<String> nodes,
            List<String> cutLink,
            List<String> fields,
            Map<Move.Kind, Integer> budget,
            List<Exploration.Graph> designs) {}

    /** A game that was played in the simulator, without the graph: its moves, and the position after each. */
    record Sample(List<Move> moves, List<Position> positions) {}

    private Puzzles() {}

    /** @throws IllegalStateException if the first attempt cannot be broken, or the solution can */
    public static Explored explore(Path root, Puzzle puzzle) {
        try {
            return explore(
                    Board.load(puzzle, root.resolve("challenges/variants/" + puzzle.firstAttempt)),
                    Board.load(puzzle, root.resolve("challenges/" + puzzle.stage + ".java")));
        } catch (SourceProblem | IllegalStateException | IllegalArgumentException e) {
            throw new IllegalStateException("docs/puzzles/" + puzzle.name() + ".java: " + e.getMessage(), e);
        }
    }

    static Explored explore(Board firstAttempt, Board solution) {
        var broken = new Exploration(firstAttempt);
        List<Move> win = broken.shortestWin()
                .filter(moves -> !moves.isEmpty())
                .orElseThrow(() -> new IllegalStateException("no moves break the first attempt"));
        var sound = new Exploration(solution);
        if (sound.shortestWin().isPresent()) {
            throw new IllegalStateException(
                    "these moves break the solution: " + sound.shortestWin().get());
        }
        Puzzle puzzle = solution.puzzle();
        List<Exploration.Graph> graphs = List.of(broken.graph(), sound.graph());
        return new Explored(
                new PageData(
                        VERSION,
                        puzzle.goal,
                        puzzle.hint,
                        puzzle.defence,
                        puzzle.nodeIds(),
                        puzzle.cutLink,
                        puzzle.fields,
                        puzzle.budget,
                        graphs),
                List.of(samples(firstAttempt, List.of(win)), samples(solution, List.of())));
    }

    private static List<Sample> samples(Board board, List<List<Move>> chosenGames) {
        Stream<List<Move>> randomGames =
                IntStream.range(0, SAMPLES).mapToObj(seed -> randomGame(board, new SplittableRandom(seed)));
        return Stream.concat(chosenGames.stream(), randomGames)
                .map(moves -> sample(board, moves))
                .toList();
    }

    private static Sample sample(Board board, List<Move> moves) {
        List<Position> positions = IntStream.rangeClosed(1, moves.size())
                .mapToObj(count -> board.positionAfter(moves.subList(0, count)))
                .toList();
        return new Sample(moves, positions);
    }

    private static List<Move> randomGame(Board board, RandomGenerator random) {
        var moves = new ArrayList<Move>();
        List<Move> possible = board.positionAfter(moves).moves();
        while (!possible.isEmpty()) {
            moves.add(possible.get(random.nextInt(possible.size())));
            possible = board.positionAfter(moves).moves();
        }
        return moves;
    }
}
