package bench.check;

import bench.checker.Anomaly;
import bench.explain.Explanation;
import bench.report.SearchResult;
import bench.report.StageResult;
import bench.report.Table;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.story.Investigation;
import bench.story.Investigation.Found;
import bench.story.Investigation.Unrepeatable;
import bench.story.Storyteller;
import bench.support.LastWords;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Tells the stories of failures, and shows on a terminal that it is at work. */
public final class Explainer {
    /** Before the reason why there is none. */
    public static final String NO_STORY = "    no explanation: ";

    private static final String INTERRUPTED =
            "Interrupted before the failing run was shrunk enough to explain it. To try again: ";

    /** For a story, after an interruption. The rest of the time is for the results, which must not be lost over it. */
    private static final long LAST_SECONDS = LastWords.LONGEST_SECONDS - 3;

    private final Table table;
    private final NodeSource source;
    private final Nodes nodes;
    private final boolean all;
    private Optional<bench.explain.Investigation.Found> explained = Optional.empty();

    /**
     * @param source the nodes' file
     * @param nodes what it makes
     * @param all whether all that happened is told too
     */
    public Explainer(Table table, NodeSource source, Nodes nodes, boolean all) {
        this.table = table;
        this.source = source;
        this.nodes = nodes;
        this.all = all;
    }

    /**
     * Tells why the first seed that failed did so.
     *
     * @param trials of the result's runs
     * @param replay the command that tells this again, but for the seed
     * @return the result with its story, if there is one
     */
    public StageResult explain(StageResult failed, List<Trial> trials, String replay) throws SourceProblem {
        long seed = failed.firstFailingSeed();
        var failures = IntStream.range(0, failed.runs().size())
                .boxed()
                .flatMap(i -> failed.runs().get(i).stream()
                        .filter(outcome -> outcome.seed() == seed && outcome.verdict() == Verdict.FAIL)
                        .map(outcome -> new Failure(trials.get(i), outcome)))
                .toList();
        try {
            return explain(failed.stage(), failures, replay + seed)
                    .map(failed::with)
                    .orElse(failed);
        } catch (Unrepeatable e) {
            var outcome = failures.getFirst().outcome();
            return failed.with(outcome, tellUnrepeatable(outcome));
        }
    }

    /**
     * Tells why the run failed that a search has found.
     *
     * @param replay the command that tells this again
     */
    public SearchResult explain(SearchResult failed, Failure failure, String replay) throws SourceProblem {
        try {
            return explain(failed.stage(), List.of(failure), replay)
                    .map(failed::with)
                    .orElse(failed);
        } catch (Unrepeatable e) {
            return failed.with(List.of(tellUnrepeatable(failure.outcome())));
        }
    }

    /** Returns the last explanation, with the run that it is about. */
    Optional<bench.explain.Investigation.Found> explained() {
        return explained;
    }

    /** What was found stands, since it did happen. Returns what is known besides. */
    private Anomaly tellUnrepeatable(Outcome outcome) {
        var anomaly = Simulation.notDeterministic("outcomes", nodes);
        table.print(List.of(
                "    " + anomaly.type() + ": " + anomaly.text(),
                NO_STORY + Storyteller.whyNone(outcome.with(anomaly)).orElseThrow()));
        return anomaly;
    }

    /**
     * Tells of the first of these that has a story: what is wrong comes before what is only dear or slow.
     *
     * @param name what failed
     * @param failures all with the same seed
     * @param replay the command that tells this again
     * @return nothing where none has a story, or where it was interrupted too early
     */
    private Optional<Explanation> explain(String name, List<Failure> failures, String replay) throws SourceProblem {
        var told = failures.stream()
                .filter(failure -> Storyteller.whyNone(failure.outcome()).isEmpty())
                .min(Comparator.comparing(failure -> Storyteller.isOfLimit(failure.outcome())));
        if (told.isPresent() && failures.stream().allMatch(Explainer::isRepeatable))
            return investigate(name, told.get(), replay);
        var reason = failures.stream()
                .flatMap(failure -> Storyteller.whyNone(failure.outcome()).stream())
                .findFirst()
                .orElseThrow();
        table.print(List.of(NO_STORY + reason));
        return Optional.empty();
    }

    /** Where one is not, the node's other runs are not to be trusted either. */
    private static boolean isRepeatable(Failure failure) {
        return !failure.outcome().failsFor(Simulation.NOT_DETERMINISTIC);
    }

    private Optional<Explanation> investigate(String name, Failure failure, String replay) throws SourceProblem {
        var investigation = new Investigation(source, nodes);
        var result = new CompletableFuture<Optional<Found>>();
        Runnable stop = () -> {
            investigation.stop();
            result.completeOnTimeout(Optional.empty(), LAST_SECONDS, TimeUnit.SECONDS);
        };
        try (var lastWords = new LastWords(stop);
                var progress = table.progress(name + ", explaining", Table.UNKNOWN)) {
            var found = await(result, () -> investigation.investigate(name, failure, replay, progress::step));
            progress.close();
            if (found.isEmpty()) table.print(List.of("", INTERRUPTED + replay, ""));
            found.map(Found::story).ifPresent(table::print);
            if (all) found.map(Found::transcript).ifPresent(table::print);
            explained = found.map(run -> new bench.explain.Investigation.Found(run.story(), run.outcome(), run.trace()));
            return found.map(Found::story);
        }
    }

    /** What {@code work} gives or throws, unless somebody completes {@code result} before: then it is left to itself. */
    private static <T> T await(CompletableFuture<T> result, Callable<T> work) throws SourceProblem {
        Thread.ofPlatform().daemon().name("investigation").start(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case SourceProblem problem -> throw problem;
                case RuntimeException problem -> throw problem;
                case Error problem -> throw problem;
                default -> throw e;
            }
        }
    }

    /** Shows all that happens in the first seed of each of these runs, which did not fail. */
    public void show(StageResult passed, List<Trial> trials) throws SourceProblem {
        for (int i = 0; i < passed.runs().size(); i++)
            show(trials.get(i), passed.runs().get(i).getFirst());
    }

    private void show(Trial trial, Outcome run) throws SourceProblem {
        try (var progress = table.progress("tracing seed " + run.seed(), Table.UNKNOWN)) {
            var transcript = new Investigation(source, nodes).transcript(trial, run.seed());
            progress.close();
            table.print(transcript);
        }
    }
}
