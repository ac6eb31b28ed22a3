package workshop.notebook;

import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import score.Contest;
import score.Entrant;
import score.Figure;
import score.Guarantees;
import score.NodeBuilder;
import score.Row;
import score.Runs;
import score.Scoring;

/** The course's designs that stand beside a learner's: its solution, and perhaps one with stronger guarantees. */
record Yardsticks(Stage stage, Row reference, Optional<Row> stronger) {
    /** Returns the rows of the stage's chapter, with any further seeds that the notebook has given them. */
    static Yardsticks of(Stage stage, Measurements notebook) {
        List<Row> course = ofCourse(stage, notebook);
        return new Yardsticks(
                stage,
                continued(course.getFirst(), notebook.rows(stage).stream().findFirst()),
                Guarantees.strongerThanSolution(course).map(row -> continued(row, notebook.stronger(stage))));
    }

    /** Whether a stored reference costs what the course's solution costs now, in the seeds that both have. */
    static boolean isCurrent(Row reference, Stage stage, Measurements notebook) {
        Row solution = ofCourse(stage, notebook).getFirst();
        int seeds = Row.sharedSeeds(List.of(reference, solution));
        return serverMessages(reference.onFirst(seeds)).equals(serverMessages(solution.onFirst(seeds)));
    }

    private static String serverMessages(Row row) {
        return Figure.SERVERS.cell(row.cost().figures());
    }

    private static List<Row> ofCourse(Stage stage, Measurements notebook) {
        Path folder = Repository.root().resolve("docs/measured/score");
        List<Row> course = new Measurements(folder, notebook.warnings()).rows(stage);
        if (course.isEmpty()) {
            throw UserError.ofInput("the course is incomplete: " + folder + " has no scores for stage " + stage.id()
                    + ". Install it again.");
        }
        return course;
    }

    private static Row continued(Row course, Optional<Row> stored) {
        return stored.filter(row -> row.onFirst(course.samples().seeds()).equals(course))
                .orElse(course);
    }

    /** Runs the seeds that these versions have and the yardsticks lack. */
    Yardsticks onSeedsOf(List<Row> versions, NodeBuilder builder, Runs runs) throws SourceProblem {
        var rows = new LinkedHashMap<Entrant, Row>();
        for (Row row : Stream.concat(Stream.of(reference), stronger.stream()).toList()) {
            Path file = Repository.root().resolve(row.origin().file());
            rows.put(Entrant.ofUser(row.name(), stage, file), row);
        }
        new Contest(Scoring.QUICK, builder, runs, rows)
                .shareSeeds(Math.max(Scoring.QUICK.seeds(), Row.sharedSeeds(versions)));
        return new Yardsticks(
                stage,
                rows.firstEntry().getValue(),
                stronger.map(_ -> rows.lastEntry().getValue()));
    }

    void storeWith(List<Row> versions, Measurements notebook) {
        var rows = new ArrayList<>(versions);
        rows.addFirst(reference);
        notebook.writeRows(stage, rows, stronger);
    }
}
