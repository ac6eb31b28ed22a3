package puzzles;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Every position of a board, found breadth first. Positions in which each node has had the same inputs are one. */
final class Exploration {
    private static final int MAX_POSITIONS = 5_000;

    /**
     * The graph as {@code docs/theme/puzzle.js} reads it. Positions have many parts in common, so they refer to them
     * by index. The first position is the start.
     */
    record Graph(
            String file,
            List<Position.Field> fields,
            List<Position.Flight> flights,
            List<String> results,
            List<Move> moves,
            List<Vertex> positions) {}

    /** @param next the position after each of the moves */
    record Vertex(
            List<Integer> fields,
            List<Integer> flights,
            List<Integer> results,
            Optional<Position.Verdict> verdict,
            List<Integer> moves,
            List<Integer> next) {}

    /** Numbers values in the order in which they first appear. */
    private static final class Table<T> {
        private final Map<T, Integer> indexes = new LinkedHashMap<>();

        int indexOf(T value) {
            return indexes.computeIfAbsent(value, _ -> indexes.size());
        }

        List<Integer> indexesOf(List<T> values) {
            return values.stream().map(this::indexOf).toList();
        }

        List<T> values() {
            return List.copyOf(indexes.keySet());
        }
    }

    private final Board board;
    private final Table<String> fingerprints = new Table<>();
    private final Table<Position.Field> fields = new Table<>();
    private final Table<Position.Flight> flights = new Table<>();
    private final Table<String> results = new Table<>();
    private final Table<Move> moves = new Table<>();
    private final List<Vertex> vertices = new ArrayList<>();

    /** A shortest way to each position that has been found. */
    private final List<List<Move>> paths = new ArrayList<>();

    Exploration(Board board) {
        this.board = board;
        reach(List.of());
        while (vertices.size() < paths.size()) {
            vertices.add(expand(paths.get(vertices.size())));
        }
    }

    private int reach(List<Move> path) {
        int index = fingerprints.indexOf(board.fingerprintAfter(path));
        if (index == MAX_POSITIONS) {
            throw new IllegalStateException(
                    board.file().getFileName() + " has more than " + MAX_POSITIONS + " positions; allow fewer moves");
        }
        if (index == paths.size()) {
            paths.add(path);
        }
        return index;
    }

    private Vertex expand(List<Move> path) {
        Position position = board.positionAfter(path);
        var next = new ArrayList<Integer>();
        for (Move move : position.moves()) {
            next.add(reach(Stream.concat(path.stream(), Stream.of(move)).toList()));
        }
        return new Vertex(
                fields.indexesOf(position.fields()),
                flights.indexesOf(position.flights()),
                results.indexesOf(position.results()),
                position.verdict(),
                moves.indexesOf(position.moves()),
                next);
    }

    Optional<List<Move>> shortestWin() {
        return IntStream.range(0, vertices.size())
                .filter(index -> vertices.get(index).verdict().isPresent())
                .mapToObj(paths::get)
                .findFirst();
    }

    Graph graph() {
        String file = board.file().getFileName().toString();
        return new Graph(file, fields.values(), flights.values(), results.values(), moves.values(), vertices);
    }
}
