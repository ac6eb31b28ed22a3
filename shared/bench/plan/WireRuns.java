package bench.plan;

import static bench.plan.RunKind.DENSE;
import static bench.plan.RunKind.LONG;
import static bench.plan.RunKind.TARGETED;
import static bench.run.Proof.SAFETY;

import bench.run.Arguments;
import bench.run.Stage;
import bench.run.Trial;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows in which messages arrive as under Maelstrom, with the keys of large objects in another order. A simulated
 * node gets them late in its check, so that a bug which does not need that fails a simpler run first. Their values are
 * scattered too, which takes those beyond the small runs, and to programs.
 */
record WireRuns(Stage stage) {
    private static final String WIRE = Arguments.WIRE + " maelstrom";

    /** A program's other small runs take as long, so this one adds no time beside them. */
    private static final int SECONDS = 2;

    /** The share of the stage's budget for one run. */
    private static final double SHARE = 0.025;

    private static final int MIN_OPERATIONS = 90;
    private static final int MAX_RATE_IN_REAL_TIME = 200;
    private static final int CROWD_RATE = 3_000;

    List<Row> rows() {
        return withRegularValues().stream().map(Row::scattered).toList();
    }

    /** A lone node without final reads only echoes. In real time, such a run would add a fifth to its check. */
    boolean includePrograms() {
        Trial official = stage.lastOfficialRun();
        return official.options().nodeCount() > 1 || official.hasQuietPeriod();
    }

    private List<Row> withRegularValues() {
        int budget = stage.tuning().map(tuning -> tuning.budget().operations()).orElse(0);
        int operations = Math.max(MIN_OPERATIONS, (int) (SHARE * budget));
        int rate = operations / SECONDS;
        var rows = new ArrayList<Row>();
        if (includePrograms()) {
            rows.add(new Row(TARGETED, 480, 0, 1, SAFETY, steady(Math.min(rate, MAX_RATE_IN_REAL_TIME))));
        }
        if (stage.tuning().isEmpty()) {
            // This repeats the first official run, which is long enough for snapshots.
            rows.add(new Row(LONG, 1, 1, 0, SAFETY, WIRE));
            return rows;
        }
        rows.add(new Row(LONG, 481, 1, 0, SAFETY, steady(rate)));
        rows.add(new Row(DENSE, 482, 1, 0, stage.tuning().get().budget().ofOverlap(), crowd(operations / 2)));
        return rows;
    }

    /** A log or a store grows large, and so does the backlog behind a partition. */
    private String steady(int rate) {
        boolean hasPartitions = stage.lastOfficialRun().options().partition();
        String partitions = hasPartitions ? " --nemesis=partition --nemesis-interval 1" : "";
        return WIRE + " --rate " + rate + " --time-limit " + SECONDS + partitions;
    }

    /** A batch grows large, and covers many keys. */
    private String crowd(int operations) {
        Trial official = stage.lastOfficialRun();
        int clients = Math.min(stage.task().orElseThrow().conditions().clientsPerNode(), 16);
        String keys = official.workload().specificOptions().contains("--key-count") ? " --key-count 20" : "";
        return WIRE + " --concurrency " + clients + "n --rate " + CROWD_RATE + " --time-limit "
                + DrawnRuns.rounded((double) operations / CROWD_RATE) + keys + " --nemesis=";
    }
}
