package bench.check;

import bench.checker.Anomaly;
import bench.explain.Explanation;
import bench.explain.Investigation.Found;
import bench.explain.Investigation.Unrepeatable;
import bench.explain.Obstacles;
import bench.explain.Transcript;
import bench.explain.experiment.Replays;
import bench.explain.limits.MissedLimit;
import bench.report.SearchResult;
import bench.report.StageResult;
import bench.report.Table;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.SourceProblem;
import bench.support.LastWords;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import sim.event.Trace;

/** Prints the explanations and traces of a {@link NodeCheck}, and shows its progress meanwhile. */
public final class Explainer {
    private static final String NO_EXPLANATION = "    no explanation: ";

    private static final String INTERRUPTED =
            "Interrupted before the failing run was shrunk enough to explain it. To try again: ";

    /** The time that an explanation gets after an interruption. The rest is for writing the results. */
    private static final long LAST_SECONDS = LastWords.LONGEST_SECONDS - 3;

    private final Table table;
    private final NodeCheck check;
    private final boolean withTrace;
    private Optional<Found> explained = Optional.empty();

    /** @param withTrace whether to print every event of the explained run too */
    Explainer(Table table, NodeCheck check, boolean withTrace) {
        this.table = table;
        this.check = check;
        this.withTrace = withTrace;
    }

    /**
     * Explains the first seed that failed.
     *
     * @param trials of the result's runs
     * @param replay the command that runs a seed again, up to the seed's number
     * @return the result with its explanation, if there is one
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
            return failed.with(outcome, reportUnrepeatable(outcome));
        }
    }

    /**
     * Explains the failure that a search has found.
     *
     * @param replay the command that repeats it
     */
    public SearchResult explain(SearchResult failed, Failure failure, String replay) throws SourceProblem {
        try {
            return explain(failed.stage(), List.of(failure), replay)
                    .map(failed::with)
                    .orElse(failed);
        } catch (Unrepeatable e) {
            return failed.with(List.of(reportUnrepeatable(failure.outcome())));
        }
    }

    /** Returns the last explanation, with the run that it is about. */
    Optional<Found> explained() {
        return explained;
    }

    /** The failure stands, since it did happen. Returns the additional anomaly. */
    private Anomaly reportUnrepeatable(Outcome outcome) {
        var anomaly = Simulation.notDeterministic(
                "outcomes", check.simulated().orElseThrow().nodes());
        table.print(List.of(
                "    " + anomaly.type() + ": " + anomaly.text(),
                NO_EXPLANATION + Obstacles.of(outcome.with(anomaly)).orElseThrow()));
        return anomaly;
    }

    /** Explains one of several failures of the same seed. A wrong result comes before an exceeded limit. */
    private Optional<Explanation> explain(String name, List<Failure> failures, String replay) throws SourceProblem {
        var chosen = failures.stream()
                .filter(failure -> Obstacles.of(failure.outcome()).isEmpty())
                .min(Comparator.comparing(failure ->
                        MissedLimit.isLimit(failure.outcome().gravest().type())));
        // If one run cannot be repeated, the node's other runs cannot be trusted either.
        boolean areRepeatable =
                failures.stream().noneMatch(failure -> failure.outcome().failsFor(Simulation.NOT_DETERMINISTIC));
        if (chosen.isPresent() && areRepeatable) {
            return investigate(name, chosen.get(), replay);
        }
        var reason = failures.stream()
                .flatMap(failure -> Obstacles.of(failure.outcome()).stream())
                .findFirst()
                .orElseThrow();
        table.print(List.of(NO_EXPLANATION + reason));
        if (withTrace) {
            printRecorded(failures.getFirst().outcome());
        }
        return Optional.empty();
    }

    private Optional<Explanation> investigate(String name, Failure failure, String replay) throws SourceProblem {
        var result = new CompletableFuture<Optional<Found>>();
        var progress = table.progress(name + ", explaining", Table.UNKNOWN);
        var investigator = check.investigator(progress::step);
        Runnable stop = () -> {
            investigator.stop();
            result.completeOnTimeout(Optional.empty(), LAST_SECONDS, TimeUnit.SECONDS);
        };
        try (var _ = new LastWords(stop)) {
            try (progress) {
                explained = await(result, () -> investigator.investigate(name, failure, replay));
            }
            explained.ifPresentOrElse(this::print, () -> table.print(List.of("", INTERRUPTED + replay, "")));
        }
        return explained.map(Found::explanation);
    }

    private void print(Found found) {
        table.print(found.explanation());
        if (withTrace) {
            table.print(found.transcript());
        }
    }

    /** Returns or throws what {@code work} does, unless {@code result} is completed first. Then it is abandoned. */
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

    /** Prints every event of the first seed of each trial. */
    public void show(StageResult passed, List<Trial> trials) throws SourceProblem {
        for (int i = 0; i < passed.runs().size(); i++) {
            Outcome outcome = passed.runs().get(i).getFirst();
            if (check.simulated().isPresent()) {
                printReplayed(check.simulated().get(), trials.get(i), outcome.seed());
            } else {
                printRecorded(outcome);
            }
        }
    }

    private void printReplayed(NodeCheck.Simulated node, Trial trial, long seed) throws SourceProblem {
        var trace = new Trace();
        Outcome outcome;
        try (var progress = table.progress("tracing seed " + seed, Table.UNKNOWN)) {
            outcome = new Replays(node.source(), node.nodes(), progress::step).runProbed(trial, seed, trace);
        }
        table.print(Transcript.of(outcome.history(), trace));
    }

    private void printRecorded(Outcome outcome) {
        outcome.trace().ifPresent(trace -> {
            table.print(Transcript.of(outcome.history(), trace));
            if (!trace.isComplete()) {
                table.print(List.of("    The trace ends here, because the judge records no more messages than this."));
            }
        });
    }
}
