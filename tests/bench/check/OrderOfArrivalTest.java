package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;

import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain check reorders the keys of large JSON objects, and the commits of one batch. */
@Tag("long")
class OrderOfArrivalTest {
    /** Keeps each log in lin-kv, in the given type of map, and adds a commit to its batch with the given statement. */
    private static final String LOG = """
        import java.time.Duration;
        import java.util.*;
        import node.Request;

        final class Log extends node.Node {
            record Send(String key, long msg) implements Request<SendOk> {}
            record SendOk(long offset) {}
            record Poll(Map<String, Long> offsets) implements Request<PollOk> {}
            record PollOk(Map<String, List<List<Long>>> msgs) {}
            record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}
            record CommitOffsetsOk() {}
            record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}
            record ListCommittedOffsetsOk(Map<String, Long> offsets) {}
            record Stored(%1$s<Long, Long> messages) {}

            final kv.Kv<Stored> logs = new kv.Kv<>(this, kv.Kv.LIN, Stored.class);
            final Map<String, Long> batch = new HashMap<>();
            final Map<String, Long> committed = new HashMap<>();

            Log() {
                on(Send.class, request -> {
                    while (true) {
                        Stored old = load(request.key());
                        var longer = new %1$s<>(old.messages());
                        longer.put((long) longer.size(), request.msg());
                        if (logs.casOrCreate(request.key(), old, new Stored(longer))) {
                            return new SendOk(old.messages().size());
                        }
                    }
                });
                on(Poll.class, request -> {
                    var pages = new TreeMap<String, List<List<Long>>>();
                    node.Parallel.forEach(this, request.offsets().keySet(), key -> pages.put(
                            key,
                            load(key).messages().entrySet().stream()
                                    .filter(entry -> entry.getKey() >= request.offsets().get(key))
                                    .map(entry -> List.of(entry.getKey(), entry.getValue()))
                                    .toList()));
                    return new PollOk(pages);
                });
                on(CommitOffsets.class, request -> {
                    request.offsets().forEach((key, offset) -> %2$s);
                    sleep(Duration.ofMillis(1));
                    batch.forEach((key, offset) -> committed.merge(key, offset, Math::max));
                    batch.clear();
                    return new CommitOffsetsOk();
                });
                on(ListCommittedOffsets.class, request -> {
                    var offsets = new TreeMap<>(committed);
                    offsets.keySet().retainAll(request.keys());
                    return new ListCommittedOffsetsOk(offsets);
                });
            }

            Stored load(String key) {
                return logs.read(key).orElse(new Stored(new %1$s<>()));
            }
        }
        """;

    private static final String KEEP_HIGHEST = "batch.merge(key, offset, Math::max)";

    @TempDir
    private Path folder;

    private Path log(String map, String commit) throws IOException {
        return Files.writeString(folder.resolve("5a-log.java"), LOG.formatted(map, commit));
    }

    private static CheckResult runsWith(String option, Path file) throws SourceProblem {
        return runsWith(option, NodeSource.read(file));
    }

    /** Makes those runs of a plain check that have the option. */
    private static CheckResult runsWith(String option, NodeSource source) throws SourceProblem {
        Subject subject = Subject.simulated(Target.named(source.file().toString()), source);
        Plan plan = Plan.of(CheckRequest.of(subject, List.of()));
        List<Plan.Batch> batches = plan.batches().stream()
                .filter(batch ->
                        batch.series().options(batch.seeds().getFirst()).has(option))
                .toList();
        return Checks.run(new Plan(plan.request(), batches), Monitor.counting(() -> {}));
    }

    @Test
    void aPollThatFollowsTheOrderOfAStoredMapFails() throws IOException, SourceProblem {
        Path file = log("LinkedHashMap", KEEP_HIGHEST);
        Run failed = runsWith("--wire", file).firstFailure().orElseThrow();

        Check replay = Check.line(failed.options().replayCommand("check", failed.seed()), file);

        assertEquals(1, replay.exit());
        assertContains(
                replay.out().replaceAll("\\s+", " "), "9 sends", "with more than eight can arrive in another order");
    }

    @Test
    void aCommitThatOverwritesAnotherInItsBatchFails() throws IOException, SourceProblem {
        Path file = log("TreeMap", "batch.put(key, offset)");
        CheckResult result = runsWith("--commit-interval", file);

        assertEquals(Verdict.FAIL, result.verdict());
        assertContains(result.anomalies().toString(), "committed-offset-unseen");

        Run failed = result.firstFailure().orElseThrow();
        Check replay = Check.line(failed.options().replayCommand("check", failed.seed()), file);

        assertContains(replay.out().replaceAll("\\s+", " "), "n0 changed `batch[", "does not keep the highest offset");
    }

    /** The journal saves its first commit at once, and its consumers see new messages only at each sync. */
    @Test
    void aCommitThatOverwritesAnotherInTheNextBatchFails() throws IOException, SourceProblem {
        Path file = Path.of("challenges/variants/5c-journal.java");
        String journal = Files.readString(file)
                .replace("unsavedCommits.merge(key, offset, Math::max)", "unsavedCommits.put(key, offset)");

        CheckResult result = runsWith("--commit-interval", new NodeSource(file, journal));

        assertContains(result.anomalies().toString(), "committed-offset-unseen");
    }

    @Test
    void aNodeThatReliesOnNeitherOrderPasses() throws IOException, SourceProblem {
        Path file = log("TreeMap", KEEP_HIGHEST);

        assertEquals(List.of(), runsWith("--wire", file).anomalies());
        assertEquals(List.of(), runsWith("--commit-interval", file).anomalies());
    }
}
