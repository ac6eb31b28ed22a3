package scenarios;

import static bench.support.Grid.number;

import bench.check.Subject;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Repository;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import score.Entrant;
import score.Figure;
import score.LoadTables;
import score.Runs;
import score.Sweep;
import score.SweepArgument;
import score.Sweeps;

/** Sweeps the rate of stage 8b's solution, as {@code score} does, for several sizes of its cluster. */
final class LeaderLoad {
    private static final List<Integer> NODE_COUNTS = List.of(3, 5, 9);

    private LeaderLoad() {}

    static List<List<String>> table() throws SourceProblem {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of(
                "nodes",
                "highest rate sustained (requests/s)",
                "server messages per operation at 100/s",
                "at the highest rate"));
        for (int nodes : NODE_COUNTS) {
            List<Sweeps.Row> sustained = LoadTables.sustained(sweep(nodes));
            rows.add(List.of(
                    String.valueOf(nodes),
                    number("%,.0f", sustained.getLast().value().doubleValue()),
                    sustained.getFirst().bySeed().shown(Figure.SERVERS),
                    sustained.getLast().bySeed().shown(Figure.SERVERS)));
        }
        return rows;
    }

    private static Sweeps.OfAnswer sweep(int nodes) throws SourceProblem {
        Entrant entrant = Entrant.solution(Stage.find("8b").orElseThrow(), Repository.root())
                .under(List.of("--node-count", String.valueOf(nodes), "--service-time", "0.5"));
        Subject subject = Subject.simulated(entrant.target(), NodeSource.read(entrant.file()));
        var results = new ArrayList<Sweeps.OfAnswer>();
        new Sweep(entrant, subject, new SweepArgument("rate", List.of("100..5000")))
                .measure(_ -> subject, 1, new Runs(new PrintWriter(Writer.nullWriter())), results::add);
        return results.getLast();
    }
}
