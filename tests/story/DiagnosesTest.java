package story;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.explain.ExplanationText;
import bench.explain.Investigation;
import bench.gallery.Exhibit;
import bench.run.Failure;
import bench.run.Simulation;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each node is wrong in one way, and most do beside it what is right and looks like a known mistake. No story may take that for
 * the cause: it tells the true one, or that it does not know.
 */
@Tag("long")
class DiagnosesTest {
    private static final int SEEDS = 20;

    @ParameterizedTest(name = "{0}")
    @CsvSource(nullValues = "unknown", delimiter = '|', textBlock = """
        # node                  | run                                                        | cause
        broadcast-announced-is-known | broadcast --node-count 2 --rate 5 --nemesis partition  | not kept
        broadcast-any-sign      | broadcast --node-count 2 --rate 10 --faults loss           | taken for delivered
        broadcast-as-text       | broadcast --node-count 2 --rate 5                          | unknown
        broadcast-asks-by-name  | broadcast --node-count 3 --rate 5 --faults one-way        | asked in vain
        broadcast-asks-how-busy | broadcast --node-count 2 --rate 5                          | never sent
        broadcast-asks-nobody   | broadcast --node-count 3 --rate 20 --faults crash          | asked nobody after a crash
        broadcast-backs-off     | broadcast --node-count 2 --rate 5 --faults partition       | backs off too long
        broadcast-buffer-if     | broadcast --node-count 2 --rate 5 --nemesis partition      | put aside
        broadcast-counts-doubled | broadcast --node-count 2 --rate 5 --faults duplication     | counted when it came twice
        broadcast-crossed-ack   | broadcast --node-count 2 --rate 20 --faults loss           | taken for delivered
        broadcast-drops-odd     | broadcast --node-count 2 --rate 5                          | not kept
        broadcast-fetches-twice | broadcast --node-count 2 --rate 5                          | has it twice
        broadcast-forgets       | broadcast --node-count 2 --rate 5                          | changed by a timer
        broadcast-greets        | broadcast --node-count 2 --rate 5                          | never sent
        broadcast-hop-limit     | broadcast --node-count 5 --topology line --rate 20         | never sent
        broadcast-no-handler    | broadcast --node-count 3 --rate 50                         | no handler
        broadcast-notes-silence | broadcast --node-count 2 --rate 5 --nemesis partition      | never sent
        broadcast-one-is-enough | broadcast --node-count 3 --rate 5                          | forgotten too early
        broadcast-one-list      | broadcast --node-count 3 --rate 50                         | lost update in a store
        broadcast-one-peer      | broadcast --node-count 3 --rate 5                          | never sent
        broadcast-pauses-long   | broadcast --node-count 2 --rate 5 --faults partition       | lost, never sent again
        broadcast-waits-for-work | broadcast --node-count 2 --rate 5 --faults partition      | lost, never sent again
        broadcast-quorum-is-enough | broadcast --node-count 3 --rate 5 --nemesis partition      | taken for enough
        broadcast-recent-only   | broadcast --node-count 2 --rate 20 --nemesis partition     | made room
        broadcast-says-version  | broadcast --node-count 3 --rate 20 --nemesis partition     | lost, never sent again
        broadcast-short-outbox  | broadcast --node-count 2 --rate 50 --nemesis partition     | forgotten too early
        broadcast-signs-alive   | broadcast --node-count 2 --rate 20 --faults crash          | forgot in a crash
        broadcast-skips-busy    | broadcast --node-count 2 --rate 50 --nemesis partition     | skipped while waiting
        broadcast-takes-out     | broadcast --node-count 2 --rate 20 --faults duplication    | overwritten
        counter-alone           | g-counter --node-count 2 --rate 5                          | never sent
        counter-asks-a-majority | g-counter --node-count 3 --rate 5                          | not asked
        counter-asks-nobody     | g-counter --node-count 2 --rate 5 --faults crash           | asked nobody after a crash
        counter-before-the-write | g-counter --node-count 1 --rate 5 --faults loss,service-timeout | counted by each attempt
        counter-counts-recent   | g-counter --node-count 2 --rate 5                          | never sent
        counter-counts-down     | g-counter --node-count 2 --rate 20                         | not kept
        counter-flushes-once    | g-counter --node-count 2 --rate 50                         | acknowledged what was refused
        counter-heard           | g-counter --node-count 2 --rate 5                          | unknown
        counter-in-a-byte       | g-counter --node-count 1 --rate 50                         | overflow
        counter-lets-refusal-through | g-counter --node-count 2 --concurrency 4n --availability 1 --rate 200 | overtaken
        counter-keeps-greatest  | g-counter --node-count 2 --rate 20                         | old state of a store
        counter-merge           | g-counter --node-count 2 --rate 5                          | unknown
        counter-never-reads-back| g-counter --node-count 2 --rate 5 --faults crash           | never read back
        counter-own-key-race    | g-counter --node-count 1 --concurrency 4n --rate 100       | lost update in a store
        counter-own-place       | g-counter --node-count 2 --rate 5                          | replaced, not added
        counter-queue           | g-counter --node-count 1 --rate 5                          | wrong by itself
        counter-read-then-write | g-counter --node-count 1 --concurrency 4n --rate 50        | overwritten between awaits
        counter-remembers-the-map| g-counter --node-count 2 --rate 5                          | never sent
        counter-ring-own-only   | g-counter --node-count 3 --rate 5                          | never sent
        counter-says-hello      | g-counter --node-count 2 --rate 20                         | never sent
        counter-second-life     | g-counter --node-count 1 --rate 5 --faults crash           | unknown
        counter-slot-of-peers   | g-counter --node-count 2 --rate 5                          | written over unread
        counter-status          | g-counter --node-count 1 --rate 5                          | wrong by itself
        counter-subtracts-twice | pn-counter --node-count 1 --rate 5                         | miscounted
        counter-tells-how-busy  | g-counter --node-count 2 --rate 5                          | never sent
        counter-total-restarts  | g-counter --node-count 2 --rate 20 --faults crash          | started over after a crash
        counter-write-comes-twice | g-counter --node-count 2 --rate 20 --faults duplication    | old write came again
        counter-writes-again    | g-counter --node-count 1 --rate 5 --faults service-timeout | unknown
        echo-sleeps             | echo --node-count 1 --rate 5                               | waits too long
        ids-blocks-overlap      | unique-ids --node-count 2 --rate 50                        | ranges overlap
        ids-life-in-lww         | unique-ids --node-count 2 --rate 20 --faults crash         | old state of a store
        ids-shared-answer       | unique-ids --node-count 1 --concurrency 4n --rate 1000     | one answer for two
        ids-sleep-between       | unique-ids --node-count 1 --concurrency 2n --rate 100      | chosen before an await
        ids-start-again         | unique-ids --node-count 1 --rate 5                         | set back
        ids-time-of-day         | unique-ids --node-count 1 --rate 20 --faults clock         | clock went back
        log-appends-what-comes  | kafka --node-count 2 --concurrency 2n --rate 50 --faults loss | done again
        log-as-text             | kafka --node-count 1 --concurrency 2n --rate 50            | acknowledged what was refused
        log-copies-as-they-come | kafka --node-count 2 --concurrency 2n --rate 50 --faults reordering | numbered as they come
        log-copies-once         | kafka --node-count 2 --concurrency 2n --rate 50 --nemesis partition | error not caught
        log-empties-outbox      | kafka --node-count 2 --concurrency 4n --rate 500           | cleared after an await
        log-last-number         | kafka --node-count 2 --concurrency 4n --rate 500           | not kept
        log-lock-is-the-nodes   | kafka --node-count 1 --concurrency 4n --rate 300           | lost update in a store
        log-next-place          | kafka --node-count 2 --concurrency 2n --rate 50 --faults service-timeout | done again in a store
        log-one-offset-a-batch  | kafka --node-count 2 --concurrency 4n --rate 500           | one offset for two
        log-own-time            | kafka --node-count 2 --concurrency 4n --rate 500           | placed before what was shown
        log-pair-swapped        | kafka --node-count 1 --concurrency 2n --rate 50            | wrong way round
        log-read-one-by-one     | kafka --node-count 1 --concurrency 2n --rate 50 --latency 100 | too slow to be seen
        log-skips               | kafka --node-count 1 --concurrency 2n --rate 500           | left out
        register-cas-waits      | lin-kv --node-count 2 --concurrency 4n --rate 200          | overwritten between awaits
        register-counts-hits    | lin-kv --node-count 2 --concurrency 4n --rate 300          | lost update in a store
        register-first-write    | lin-kv --node-count 1 --concurrency 4n --rate 20           | never kept
        register-marks-changes  | lin-kv --node-count 2 --concurrency 2n --rate 50           | old copy
        register-ready          | lin-kv --node-count 2 --concurrency 2n --rate 30           | old copy
        register-writes-later   | lin-kv --node-count 1 --concurrency 2n --rate 50           | acknowledged before it took effect
        txn-hints | txn-rw-register --node-count 2 --rate 100 --latency 20 --consistency-models serializable | old copy
        txn-locks-in-turn | txn-rw-register --node-count 1 --concurrency 4n --rate 100 --availability 0.9 | wait for each other
        txn-reads-snapshot      | txn-rw-register --node-count 1 --concurrency 2n --rate 50  | old copy
        txn-refuses-null        | txn-rw-register --node-count 1 --availability 0.9          | does not fit its record
        txn-replaces-store | txn-rw-register --node-count 2 --rate 50 --consistency-models snapshot-isolation | put back
        txn-writes-at-once      | txn-rw-register --node-count 1 --concurrency 4n --rate 200 | visible before commit
        """)
    void namesTheCauseOrNone(String node, String run, String cause) throws SourceProblem {
        var source = NodeSource.read(Path.of("tests", "story", "nodes", node + ".java"));
        var trial = Exhibit.trials("-w " + run + " --time-limit 5").getFirst();
        var nodes = source.load();
        var workload = Workloads.named(trial.options().workload());
        var failure = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> Simulation.run(nodes, workload, trial, seed))
                .filter(outcome -> outcome.verdict() == Verdict.FAIL)
                .findFirst()
                .map(outcome -> new Failure(trial, outcome))
                .orElseThrow();
        var found = new Investigation(source, nodes, () -> {}).investigate(node, failure, "");
        var story = found.orElseThrow().explanation();
        assertEquals(cause, story.cause(), () -> String.join("\n", ExplanationText.of(story)));
    }
}
