package tools.notebook;

import bench.report.Excerpt;
import bench.run.Stage;
import bench.source.Fingerprint;
import bench.source.NodeSource;
import bench.source.ScriptHeader;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Json;
import score.Contest;
import score.Entrant;
import score.Entrants;
import score.Markup;
import score.NodeBuilder;
import score.Origin;
import score.Row;
import score.Runs;
import score.Scoring;
import score.Sweeps;
import workshop.KeptVersion;
import workshop.Progress;
import workshop.Status;
import workshop.Workspace;
import workshop.exercise.Exercise;

/** A workspace's write-up: a page for each solved stage, a summary in the README, and the measurements behind them. */
public final class Notebook {
    static final String FOLDER = "notebook";

    private final Workspace workspace;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Measurements measured;
    private final Set<String> warnings = new LinkedHashSet<>();
    private int exitCode = ExitCodes.PASS;

    public Notebook(Workspace workspace, PrintWriter out, PrintWriter err) {
        this.workspace = workspace;
        this.out = out;
        this.err = err;
        this.measured = new Measurements(workspace.folder().resolve(FOLDER).resolve("measured"), this::warn);
    }

    static Path page(Path workspaceFolder, Stage stage) {
        return workspaceFolder.resolve(FOLDER).resolve(stage.id() + ".adoc");
    }

    /** Stores the sweep if it varied a constant in one of the workspace's versions, and returns a note that says so. */
    public Optional<String> save(Sweeps.OfAnswer sweep) {
        Optional<Entrant> swept = versions(Stage.find(sweep.stage()).orElseThrow()).stream()
                .filter(version -> sweep.constant() != null
                        && Entrants.isSameFile(
                                version.file(), Path.of(sweep.constant().file())))
                .findFirst();
        return swept.map(version -> {
            Sweeps.Varied constant = sweep.constant().in(pathInWorkspace(version));
            measured.add(new Sweeps.OfAnswer(sweep.stage(), version.name(), sweep.dimension(), constant, sweep.rows()));
            return "Saved. To put it on your page for this stage, run: " + launcher() + " score --notebook\n";
        });
    }

    /**
     * Measures the versions that have changed, and updates the pages. A problem with one page does not stop the others.
     *
     * @param named the stages to update, or none for all that are solved
     * @return the exit code
     * @throws Runs.Stopped if {@code runs} is stopped. The finished measurements are stored by then.
     */
    public int refresh(List<Stage> named, NodeBuilder builder, Runs runs) {
        for (Stage stage : named.isEmpty() ? solvedStages() : named) {
            reportingProblems(() -> refresh(stage, builder, runs));
        }
        reportingProblems(this::writeSummary);
        if (exitCode == ExitCodes.PASS) {
            out.println();
            out.println("Answer the questions on each page. Your text stays when you run this again.");
            out.println("To see the pages as a site, with plots, run: " + launcher() + " book --notebook --open");
        }
        return exitCode;
    }

    private List<Stage> solvedStages() {
        Progress progress = workspace.progress();
        List<Stage> solved = Stage.ALL.stream()
                .filter(stage -> progress.of(stage.id()).pass().isPresent()
                        || !KeptVersion.allOf(workspace, exercise(stage)).isEmpty())
                .toList();
        if (solved.isEmpty()) {
            throw UserError.ofInput("no stage has passed in this workspace yet. Pass one with " + launcher()
                    + " watch, or name a stage, as in: " + launcher() + " score --notebook 3a");
        }
        return solved;
    }

    private void refresh(Stage stage, NodeBuilder builder, Runs runs) {
        Row reference = reference(stage);
        List<Row> stored = measured.rows(stage);
        Map<Entrant, String> fingerprints = fingerprints(stage, reference);
        var rows = new LinkedHashMap<Entrant, Row>();
        fingerprints.forEach((version, fingerprint) -> stored.stream()
                .filter(row ->
                        row.origin() != null && row.origin().fingerprint().equals(fingerprint))
                .findFirst()
                .ifPresent(row -> rows.put(version, labelled(row, version, fingerprint))));
        int reused = rows.size();
        for (Entrant version : fingerprints.keySet()) {
            try {
                if (!rows.containsKey(version)) {
                    Row row = Scoring.QUICK.measure(version, builder.build(version), runs);
                    rows.put(version, labelled(row, version, fingerprints.get(version)));
                    store(stage, reference, inOrder(fingerprints.keySet(), rows));
                }
            } catch (SourceProblem e) {
                leaveOut(version, e);
            }
        }
        List<Row> versions = compared(fingerprints.keySet(), rows, builder, runs);
        if (versions.isEmpty()) {
            throw UserError.ofInput("stage " + stage.id() + " has no version to measure. Solve it in "
                    + workspace.file(exercise(stage)) + " first.");
        }
        store(stage, reference, versions);
        var text = new StagePage(workspace.folder(), exercise(stage), reference, versions, measured.sweeps(stage.id()));
        Path file = page(workspace.folder(), stage);
        boolean hasChanged =
                new GeneratedPart(file, Markup.ASCIIDOC).write(text.opening(), text.measurements(), text.closing());
        print(file, hasChanged, " (" + (rows.size() - reused) + " measured, " + reused + " unchanged)");
    }

    private List<Row> compared(Set<Entrant> versions, Map<Entrant, Row> rows, NodeBuilder builder, Runs runs) {
        var ordered = new LinkedHashMap<Entrant, Row>();
        versions.stream().filter(rows::containsKey).forEach(version -> ordered.put(version, rows.get(version)));
        var contest = new Contest(Scoring.QUICK, builder, runs, ordered);
        try {
            contest.settleFigures();
            contest.settleFaults();
        } catch (SourceProblem e) {
            warn("a measured version can no longer run, so it gets no more seeds:\n" + e.getMessage());
            exitCode = Math.max(exitCode, ExitCodes.FAIL);
        }
        return List.copyOf(ordered.values());
    }

    private static List<Row> inOrder(Set<Entrant> versions, Map<Entrant, Row> rows) {
        return versions.stream().filter(rows::containsKey).map(rows::get).toList();
    }

    private void store(Stage stage, Row reference, List<Row> versions) {
        measured.writeRows(
                stage, Stream.concat(Stream.of(reference), versions.stream()).toList());
    }

    /** The course has measured its solution by the same method, for the stage's chapter. */
    private Row reference(Stage stage) {
        Path folder = Repository.root().resolve("docs/measured/score");
        return new Measurements(folder, this::warn)
                .rows(stage).stream()
                        .findFirst()
                        .orElseThrow(() -> UserError.ofInput("the course is incomplete: " + folder
                                + " has no scores for stage " + stage.id() + ". Install it again."));
    }

    private Exercise exercise(Stage stage) {
        return workspace.catalog().find(stage.id()).orElseThrow();
    }

    /** Returns the kept versions, oldest first, and then the exercise's file. */
    private List<Entrant> versions(Stage stage) {
        var versions = new ArrayList<Entrant>();
        for (KeptVersion kept : KeptVersion.allOf(workspace, exercise(stage))) {
            versions.add(Entrant.ofUser(kept.name(), stage, kept.file()));
        }
        Path file = workspace.file(exercise(stage));
        versions.add(Entrant.ofUser(file.getFileName().toString(), stage, file));
        return versions;
    }

    /** Leaves out the exercise's file if it is the starter, or has the code of a kept version. */
    private Map<Entrant, String> fingerprints(Stage stage, Row reference) {
        Status status = workspace.status(exercise(stage));
        var fingerprints = new LinkedHashMap<Entrant, String>();
        for (Entrant version : versions(stage)) {
            boolean isKept = !version.file().equals(workspace.file(exercise(stage)));
            if (!isKept && (status == Status.NOT_STARTED || status == Status.MISSING)) {
                continue;
            }
            try {
                String fingerprint = fingerprint(version.file(), reference);
                if (isKept || !fingerprints.containsValue(fingerprint)) {
                    fingerprints.put(version, fingerprint);
                }
            } catch (SourceProblem e) {
                leaveOut(version, e);
            }
        }
        return fingerprints;
    }

    /**
     * Paths do not count, so keeping or renaming a version needs no new measurement. The reference's figures do count:
     * if an update of the course changes them, it has probably changed the learner's too.
     */
    private static String fingerprint(Path file, Row reference) throws SourceProblem {
        NodeSource source = NodeSource.read(file);
        String code = Stream.concat(Stream.of(source), source.companions().stream())
                .flatMap(each -> each.text().stripTrailing().lines())
                .filter(line -> !ScriptHeader.isSourcesLine(line) && !line.startsWith("///usr/"))
                .collect(Collectors.joining("\n"));
        return Fingerprint.of(new NodeSource(file, code + "\n" + Json.MAPPER.writeValueAsString(reference.cost())));
    }

    private Row labelled(Row row, Entrant version, String fingerprint) {
        Origin origin = row.origin();
        return row.with(
                version.name(),
                new Origin(pathInWorkspace(version), fingerprint, origin.asProcesses(), origin.bySeed()));
    }

    private String pathInWorkspace(Entrant version) {
        return Origin.withSlashes(workspace.folder().relativize(version.file()));
    }

    private void writeSummary() {
        var stages = new LinkedHashMap<Exercise, List<Row>>();
        for (Stage stage : Stage.ALL) {
            List<Row> rows = Files.exists(page(workspace.folder(), stage)) ? measured.rows(stage) : List.of();
            if (rows.size() > 1) {
                stages.put(exercise(stage), rows);
            }
        }
        if (!stages.isEmpty()) {
            Summary summary = Summary.in(workspace.folder());
            print(summary.part().file(), summary.write(stages), "");
        }
    }

    private void reportingProblems(Runnable work) {
        try {
            work.run();
        } catch (UserError e) {
            warn(e.getMessage());
            exitCode = Math.max(exitCode, e.exitCode());
        }
    }

    private void leaveOut(Entrant version, SourceProblem problem) {
        warn(version.file() + " is left out, because it cannot run:\n" + problem.getMessage());
        exitCode = Math.max(exitCode, ExitCodes.FAIL);
    }

    private void warn(String message) {
        boolean isNew = warnings.add(message);
        if (isNew) {
            message.lines().map(Excerpt::escaped).forEach(err::println);
            err.flush();
        }
    }

    private void print(Path file, boolean hasChanged, String detail) {
        out.println(Excerpt.escaped((hasChanged ? "Wrote " + file : file + " is up to date") + detail));
        out.flush();
    }

    private String launcher() {
        return Excerpt.escaped(workspace.launcher());
    }
}
