package cli;

import bench.check.Subject;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.Repository;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import score.ChapterHeader;
import score.Comparisons;
import score.Contest;
import score.Deltas;
import score.Entrant;
import score.Front;
import score.Markup;
import score.NodeBuilder;
import score.Paper;
import score.Row;
import score.Runs;
import score.Scores;
import score.Scoring;
import score.Sweep;
import score.SweepArgument;
import score.Sweeps;
import workshop.notebook.Notebook;

/**
 * Measures and prints for {@code score}. If it is interrupted, it still prints and writes what is finished.
 *
 * @param options the options of {@code check} that change every run
 */
record ScoreSession(
        Scoring scoring, List<String> options, NodeBuilder builder, Runs runs, ScoreFiles files, PrintWriter out) {
    /**
     * Scores each stage's solution with all its variants.
     *
     * @param addsSeeds whether to run more seeds where the chapter needs them, or partitions decide the cost
     */
    void scoreStages(List<Stage> stages, boolean addsSeeds) throws SourceProblem {
        var entrants = new LinkedHashMap<Stage, List<Entrant>>(); // Impossible options are refused before any run.
        for (Stage stage : stages) {
            entrants.put(stage, underOptions(Entrant.of(stage, Repository.root())));
        }
        var done = new ArrayList<Scores.OfStage>();
        try {
            for (Stage stage : stages) {
                var rows = new LinkedHashMap<Entrant, Row>();
                try {
                    for (Entrant entrant : entrants.get(stage)) {
                        rows.put(entrant, scoring.measure(entrant, builder.build(entrant), runs));
                    }
                    if (addsSeeds) {
                        int needed = ChapterHeader.of(stage, Repository.root()).seeds();
                        new Contest(scoring, builder, runs, rows).average(Math.max(scoring.seeds(), needed));
                    }
                } finally {
                    if (!rows.isEmpty()) {
                        done.add(Scores.OfStage.of(stage, options, marked(rows)));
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

    private List<Entrant> underOptions(List<Entrant> entrants) {
        return entrants.stream().map(entrant -> entrant.under(options)).toList();
    }

    /** An interruption can leave some rows with more seeds than others. */
    private static List<Row> marked(Map<Entrant, Row> rows) {
        int seeds = Row.sharedSeeds(List.copyOf(rows.values()));
        return Front.mark(rows.values().stream().map(row -> row.onFirst(seeds)).toList());
    }

    private Scores scores(List<Scores.OfStage> stages) {
        return new Scores(scoring.seeds(), scoring.faultSeeds(), stages);
    }

    /**
     * Scores these nodes, and compares those that solve the same stage.
     *
     * @param addsSeeds whether to run more seeds where the first ones cannot tell
     */
    void compare(List<Entrant> entrants, boolean addsSeeds) throws SourceProblem {
        Map<Entrant, Subject> subjects = build(entrants);
        var rows = new LinkedHashMap<Stage, SequencedMap<Entrant, Row>>();
        try {
            for (Entrant entrant : subjects.keySet()) {
                Row row = scoring.measure(entrant, subjects.get(entrant), runs);
                rows.computeIfAbsent(entrant.stage(), _ -> new LinkedHashMap<>())
                        .put(entrant, row);
            }
            for (SequencedMap<Entrant, Row> ofStage : rows.values()) {
                var contest = new Contest(scoring, subjects::get, runs, ofStage);
                if (addsSeeds) {
                    contest.settleFigures();
                }
                contest.settleFaults();
            }
        } finally {
            if (!rows.isEmpty()) {
                Paper comparisons = comparisons(rows);
                print(comparisons.body(Markup.TERMINAL));
                rows.values().forEach(ofStage -> ofStage.forEach(this::printReplays));
                finish(comparisons);
            }
        }
    }

    private void printReplays(Entrant entrant, Row row) {
        String check = Repository.launcher() + " check " + entrant.target().words();
        String replays = row.replays(Markup.TERMINAL, check);
        if (!replays.isEmpty()) {
            print(replays);
        }
    }

    /** Builds every node first, so that one that does not compile is reported at once. */
    private Map<Entrant, Subject> build(List<Entrant> entrants) throws SourceProblem {
        var subjects = new LinkedHashMap<Entrant, Subject>();
        for (Entrant entrant : underOptions(entrants)) {
            subjects.put(entrant, builder.build(entrant));
        }
        return subjects;
    }

    private Paper comparisons(Map<Stage, SequencedMap<Entrant, Row>> rows) {
        List<Scores.OfStage> stages = rows.entrySet().stream()
                .map(entry -> Scores.OfStage.of(entry.getKey(), options, marked(entry.getValue())))
                .toList();
        List<Row> first = stages.getFirst().rows();
        boolean isPair = stages.size() == 1 && first.size() == 2;
        Deltas deltas = isPair ? Deltas.between(first.getFirst(), first.getLast()) : null;
        return new Comparisons(new Scores(scoring.seeds(), scoring.faultSeeds(), stages, deltas));
    }

    /** @param notebook stores the sweeps of constants and of the rate in its workspace's files */
    void sweep(List<Entrant> entrants, List<SweepArgument> arguments, Optional<Notebook> notebook)
            throws SourceProblem {
        var plan = new ArrayList<Sweep>(); // An impossible sweep is refused before the first one runs.
        build(entrants)
                .forEach((entrant, subject) ->
                        arguments.forEach(argument -> plan.add(new Sweep(entrant, subject, argument))));
        var done = new ArrayList<Sweeps.OfAnswer>();
        var sweeps = new Sweeps(scoring.seeds(), done);
        var notes = new LinkedHashSet<String>();
        var ofRate = new LinkedHashMap<Entrant, Sweeps.OfAnswer>();
        try {
            for (Sweep planned : plan) {
                var soFar = new ArrayList<Sweeps.OfAnswer>();
                try {
                    planned.measure(builder, scoring.seeds(), runs, soFar::add);
                } finally {
                    if (!soFar.isEmpty()) {
                        done.add(soFar.getLast());
                        print(done.getLast().text(Markup.TERMINAL));
                        if (done.getLast().variesRate()) {
                            ofRate.put(planned.entrant(), done.getLast());
                        } else {
                            notebook.map(book -> book.save(done.getLast())).ifPresent(notes::add);
                        }
                    }
                }
                files.writeSoFar(sweeps);
            }
        } finally {
            if (!ofRate.isEmpty()) {
                print(sweeps.comparison(Markup.TERMINAL));
                notebook.flatMap(book -> book.saveLoad(ofRate, scoring.seeds(), arguments))
                        .ifPresent(notes::add);
            }
            notes.forEach(this::print);
            if (!done.isEmpty()) {
                finish(sweeps);
            }
        }
        done.stream()
                .collect(Collectors.groupingBy(Sweeps.OfAnswer::stage))
                .forEach((stage, ofStage) -> files.keep(stage + "-sweep", new Sweeps(scoring.seeds(), ofStage)));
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
