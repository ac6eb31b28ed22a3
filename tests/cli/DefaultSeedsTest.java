package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import bench.plan.DefaultSeeds;
import bench.run.Opinions;
import bench.run.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import node.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.Runs;
import tools.jackson.databind.JsonNode;

/** A run that asks for partitions gets one, unless the user names a seed. */
final class DefaultSeedsTest {
    private static Trial trial(String arguments) {
        return Runs.trial("-w echo --rate 1 " + arguments);
    }

    @ParameterizedTest
    @CsvSource({"2, 20, 10", "2, 1, 10", "2, 5, 1", "3, 20, 10", "3, 1, 10", "4, 1, 10", "5, 1, 10", "6, 1, 10"})
    void exactlyTheSeedsWithoutAPartitionAreSkipped(int nodeCount, int seconds, int interval) {
        var trial = trial("--nemesis partition --node-count %d --time-limit %d --nemesis-interval %d"
                .formatted(nodeCount, seconds, interval));
        var nodes = Runs.solution("1");
        var chosen = DefaultSeeds.first(20, List.of(trial));
        var partitioned = LongStream.rangeClosed(1, chosen.getLast())
                .mapToObj(seed -> Runs.simulate(nodes, trial, seed))
                .filter(outcome ->
                        !Opinions.NO_PARTITION.equals(outcome.opinion().vacuous()))
                .map(outcome -> outcome.seed())
                .toList();
        assertEquals(20, chosen.size());
        assertEquals(partitioned, chosen);
    }

    @Test
    void noSeedIsSkippedIfNoPartitionIsRequestedOrPossible() {
        var trials = List.of(trial("--node-count 2"), trial("--node-count 1 --nemesis partition"));
        assertEquals(List.of(1L, 2L, 3L, 4L), DefaultSeeds.first(4, trials));
    }

    @Test
    void theResultsNameTheSeedsThatRan(@TempDir Path folder) throws IOException {
        var json = folder.resolve("results.json");
        var check = Check.line("check 6b --time-limit 2 --rate 50 --verbose --json", json);
        check.passes();
        var run = Json.MAPPER.readTree(Files.readString(json)).get("runs").get(0);
        var seeds = run.get("seeds_run").valueStream().map(JsonNode::toString).toList();
        assertEquals(20, run.get("seeds").intValue());
        assertEquals(0, run.get("vacuous_seeds").intValue());
        assertEquals(20, seeds.size());
        assertFalse(seeds.contains("2"), "seed 2 has no partition");
        assertContains(check.out(), "    seeds: " + String.join(", ", seeds) + "\n");
    }
}
