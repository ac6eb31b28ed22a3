package bench.store;

import bench.edn.EdnHistory;
import bench.run.Outcome;
import bench.run.Trial;
import bench.support.Folders;
import bench.workload.Options;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The files that one check of processes leaves in a {@link Store}. Each run writes its node logs and its history to a
 * folder in {@code other-runs}. At the end, those of the run that decided the verdict move to the top.
 *
 * <p>A file that cannot be written never stops a run. The first such {@link #problem} is kept for the caller to report.
 */
public final class ResultsFolder {
    private static final String OTHER_RUNS = "other-runs";
    private static final String NODE_LOGS = "node-logs";
    private static final String HISTORY = "history.edn";

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private final Store store;
    private final Path folder;
    private final List<Options> runs = new ArrayList<>(); // numbered as they appear
    private final int officialRuns;
    private final AtomicReference<IOException> problem = new AtomicReference<>();

    /** Creates the folder for a check that consists of {@code trials}. */
    public ResultsFolder(Store store, List<Trial> trials) throws IOException {
        this.store = store;
        trials.forEach(trial -> runs.add(trial.options()));
        this.officialRuns = trials.size();
        this.folder = store.createFolder(trials.getFirst().options().workload(), Instant.now());
    }

    /** Opens the logs of a run that is about to start. */
    public NodeLogs openLogs(Trial trial, long seed) {
        Path logs = folderOf(trial, seed).resolve(NODE_LOGS);
        return new NodeLogs(logs, trial.options().nodeIds(), NodeLogs.MAX_BYTES, this::recordProblem);
    }

    /** Writes the history of a run that has ended. */
    public void writeHistory(Trial trial, Outcome outcome) {
        var notation = trial.workload().notation();
        write(
                folderOf(trial, outcome.seed()).resolve(HISTORY),
                out -> EdnHistory.write(
                        outcome.history(), notation, new OutputStreamWriter(out, StandardCharsets.UTF_8)));
    }

    /** Moves the files of this run to the top of the folder. */
    public void promote(Trial trial, long seed) {
        Path run = folderOf(trial, seed);
        try {
            for (String name : List.of(NODE_LOGS, HISTORY)) {
                if (Files.exists(run.resolve(name))) {
                    Files.move(run.resolve(name), folder.resolve(name));
                }
            }
            Files.deleteIfExists(run);
            Files.deleteIfExists(run.getParent());
        } catch (DirectoryNotEmptyException e) {
            // There are other runs.
        } catch (IOException e) {
            recordProblem(e);
        }
    }

    /** Adds a file at the top of the folder. */
    public void add(String name, Content content) {
        write(folder.resolve(name), content);
    }

    /** Makes this folder the store's latest, and returns the shortest way to name it. */
    public Path markAsLatest() {
        return store.markAsLatest(folder);
    }

    /** Deletes this folder, as far as possible. Links in it are not followed. */
    public void delete() {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            recordProblem(e);
        }
    }

    public Path path() {
        return folder;
    }

    public Optional<IOException> problem() {
        return Optional.ofNullable(problem.get());
    }

    private synchronized Path folderOf(Trial trial, long seed) {
        if (trial.stress().isEmpty() && !runs.contains(trial.options())) {
            runs.add(trial.options());
        }
        int number = runs.indexOf(trial.options()) + 1;
        boolean needsNoNumber = trial.stress().isPresent() || (number == 1 && officialRuns == 1);
        String prefix = needsNoNumber ? "" : "run-" + number + "-";
        return folder.resolve(OTHER_RUNS).resolve(prefix + "seed-" + seed);
    }

    private void write(Path file, Content content) {
        try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
            content.writeTo(out);
        } catch (IOException e) {
            recordProblem(e);
        }
    }

    private void recordProblem(IOException e) {
        problem.compareAndSet(null, e);
    }
}
