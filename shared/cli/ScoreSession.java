package cli;

import bench.check.Subject;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.UserError;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.notebook.Notebook;
import tools.score.Comparisons;
import tools.score.ConstantSweep;
import tools.score.Deltas;
import tools.score.Entrant;
import tools.score.Front;
import tools.score.Markup;
import tools.score.NodeBuilder;
import tools.score.Paper;
import tools.score.Row;
import tools.score.Runs;
import tools.score.Scores;
import tools.score.Scoring;
import tools.score.Sweep;
import tools.score.SweepArgument;
import tools.score.Sweeping;
import tools.score.Sweeps;

/** Measures and prints for {@code score}. If it is interrupted, it still prints and writes what is finished. */
record ScoreSession(Scoring scoring, NodeBuilder builder, Runs runs, ScoreFiles files, PrintWriter out) {
    /** One sweep that is ready to run. */
    private interface PlannedSweep {
        void measure(Consumer<Sweeps.OfAnswer> afterEachValue) throws SourceProblem;
    }

    /** Scores each stage's solution with all its variants. */
    void scoreStages(List<Stage> stages) throws SourceProblem {
        var done = new ArrayList<Scores.OfStage>();
        try {
            for (Stage stage : stages) {
                var rows = new ArrayList<Row>();
                try {
                    for (Entrant entrant : Entrant.of(stage, Repository.root())) {
                        rows.add(scoring.measure(entrant, builder.build(entrant), runs)
                                .with(entrant.name(), null));
                    }
                } finally {
                    if (!rows.isEmpty()) {
                        done.add(Scores.OfStage.of(stage, Front.mark(rows)));
                        print(scores(List.of(done.getLast())).body(Markup.TERMINAL));
                    }
                }
                files.writeSoFar(scores(done));
                files.keep(stage.id(), scores(List.of(done.getLast())));
            }
        } finally {
            if (!done.isEmpty()) {
                finish(scores(done));
            }
        }
    }

    private Scores scores(List<Scores.OfStage> stages) {
        return new Scores(scoring.seeds(), scoring.faultSeeds(), stages);
    }

    /** Scores these nodes, and compares those that solve the same stage. */
    void compare(List<Entrant> entrants) throws SourceProblem {
        Map<Entrant, Subject> subjects = build(entrants);
        var rows = new LinkedHashMap<Stage, List<Row>>();
        try {
            for (Entrant entrant : subjects.keySet()) {
                Row row = scoring.measure(entrant, subjects.get(entrant), runs);
                rows.computeIfAbsent(entrant.stage(), _ -> new ArrayList<>()).add(row);
            }
        } finally {
            if (!rows.isEmpty()) {
                Paper comparisons = comparisons(rows);
                print(comparisons.body(Markup.TERMINAL));
                finish(comparisons);
            }
        }
    }

    /** Builds every node first, so that one that does not compile is reported at once. */
    private Map<Entrant, Subject> build(List<Entrant> entrants) throws SourceProblem {
        var subjects = new LinkedHashMap<Entrant, Subject>();
        for (Entrant entrant : entrants) {
            subjects.put(entrant, builder.build(entrant));
        }
        return subjects;
    }

    private Paper comparisons(Map<Stage, List<Row>> rows) {
        List<Scores.OfStage> stages = rows.entrySet().stream()
                .map(entry -> Scores.OfStage.of(entry.getKey(), Front.mark(entry.getValue())))
                .toList();
        List<Row> first = stages.getFirst().rows();
        boolean isPair = stages.size() == 1 && first.size() == 2;
        Deltas deltas = isPair ? Deltas.between(first.getFirst(), first.getLast()) : null;
        return new Comparisons(new Scores(scoring.seeds(), scoring.faultSeeds(), stages, deltas));
    }

    /** @param notebook stores the sweeps of constants in its workspace's files */
    void sweep(List<Entrant> entrants, List<SweepArgument> arguments, Optional<Notebook> notebook)
            throws SourceProblem {
        List<PlannedSweep> plan = plan(build(entrants), arguments);
        var done = new ArrayList<Sweeps.OfAnswer>();
        var sweeps = new Sweeps(scoring.seeds(), done);
        try {
            for (PlannedSweep planned : plan) {
                var soFar = new ArrayList<Sweeps.OfAnswer>();
                try {
                    planned.measure(soFar::add);
                } finally {
                    if (!soFar.isEmpty()) {
                        done.add(soFar.getLast());
                        print(done.getLast().text(Markup.TERMINAL));
                        notebook.flatMap(book -> book.save(done.getLast())).ifPresent(this::print);
                    }
                }
                files.writeSoFar(sweeps);
            }
        } finally {
            if (!done.isEmpty()) {
                finish(sweeps);
            }
        }
        done.stream()
                .collect(Collectors.groupingBy(Sweeps.OfAnswer::stage))
                .forEach((stage, ofStage) -> files.keep(stage + "-sweep", new Sweeps(scoring.seeds(), ofStage)));
    }

    /** @throws UserError if any of the sweeps is impossible, before the first one runs */
    private List<PlannedSweep> plan(Map<Entrant, Subject> subjects, List<SweepArgument> arguments) {
        var plan = new ArrayList<PlannedSweep>();
        subjects.forEach((entrant, subject) -> {
            for (SweepArgument argument : arguments) {
                if (argument.isOption()) {
                    var sweeping = new Sweeping(entrant, subject, optionSweep(argument, entrant.stage()));
                    plan.add(listener -> sweeping.measure(scoring.seeds(), runs, listener));
                } else {
                    ConstantSweep sweep = ConstantSweep.of(entrant, argument);
                    plan.add(listener -> sweep.measure(builder, scoring.seeds(), runs, listener));
                }
            }
        });
        return plan;
    }

    private static Sweep optionSweep(SweepArgument argument, Stage stage) {
        try {
            Sweep sweep = Sweep.parse(argument.ranges()).getFirst();
            sweep.steps(stage);
            return sweep;
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    private void print(String blocks) {
        out.println(blocks);
        out.flush();
    }

    private void finish(Paper paper) {
        paper.legend().lines().map(Markup.TERMINAL::paragraph).forEach(out::print);
        out.flush();
        files.write(paper);
    }
}
