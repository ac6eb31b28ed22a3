package score;

import bench.support.Grid;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an author has published of an answer, measured on another machine with real time: it cannot be measured again here, so it
 * stands apart. The idea may well stand among the rows.
 *
 * @param serverMsgsPerOp messages between servers; null where it is not told, as the next ones
 * @param source where it is published
 */
public record Published(
        String stage,
        String idea,
        Double serverMsgsPerOp,
        Double allMsgsPerOp,
        Double medianMs,
        Double maxMs,
        String source) {
    private static final String TEIVAH = "github.com/teivah/gossip-glomers, README";
    private static final String MDVSH = "madhavshekhar.com/posts/glomers, challenge ";

    private static final List<Published> ALL = List.of(
            new Published("3d", "Star with acknowledgements", 23.38, null, 181d, 207d, TEIVAH),
            new Published("3d", "Full mesh every 500 ms (approximate)", 23d, null, 300d, 500d, MDVSH + "3d"),
            new Published("3e", "Star with batches every 500 ms", 1.92, null, 764d, 1087d, TEIVAH),
            new Published("3e", "Full mesh every second (approximate)", 13d, null, 564d, 1077d, MDVSH + "3e"),
            new Published("5b", "One lin-kv entry per message, offsets by CAS", 12.2, 14.67, null, null, MDVSH + "5b"),
            new Published(
                    "5c", "As in 5b, with cached offsets and batched reads", 10.29, 12.64, null, null, MDVSH + "5c"));

    private static final List<String> HEADER = List.of(
            "design", Figure.SERVERS.label(), Figure.ALL.label(), Figure.P50.label(), Figure.MAX.label(), "source");

    public static List<Published> of(String stage) {
        return ALL.stream().filter(figures -> figures.stage.equals(stage)).toList();
    }

    /** A table of its own; none where nothing is published. */
    static Stream<Grid> grid(String stage, List<Published> published) {
        if (published.isEmpty()) return Stream.of();
        return Stream.of(new Grid(
                stage + ": published, not measured here",
                HEADER,
                published.stream().map(Published::cells).toList()));
    }

    private List<String> cells() {
        return List.of(
                idea,
                Grid.number("%.2f", serverMsgsPerOp),
                Grid.number("%.2f", allMsgsPerOp),
                Grid.number("%.0f", medianMs),
                Grid.number("%.0f", maxMs),
                source);
    }
}
