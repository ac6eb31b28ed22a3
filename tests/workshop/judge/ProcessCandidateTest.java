package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.VariedRuns;
import bench.run.StressStyle;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import workshop.exercise.Catalog;

/** Which runs {@code watch} plans for a node that runs as processes. */
class ProcessCandidateTest {
    @TempDir
    private Path folder;

    private List<VariedRuns> stressRunsOf(String exercise) throws IOException, SourceProblem {
        NodeSource threaded = NodeSource.read(Files.writeString(folder.resolve("Stage1.java"), EchoNodes.THREADED));
        var submission = Submission.of(Catalog.read(Path.of("")).find(exercise).orElseThrow(), threaded);
        Candidate candidate = new JavaCandidate(submission).chooseBackend();
        assertTrue(candidate.ownThreads().isPresent());
        return candidate.stressRuns();
    }

    @Test
    void stage8GetsAFailoverRun() throws IOException, SourceProblem {
        VariedRuns runs = stressRunsOf("8b").getFirst();

        long failovers = runs.seeds().stream()
                .flatMap(seed -> runs.trial(seed).stress().stream())
                .filter(stress -> stress.style() == StressStyle.FAILOVER)
                .count();

        assertEquals(1, failovers);
    }

    @Test
    void earlierStagesGetNoStressRuns() throws IOException, SourceProblem {
        assertEquals(List.of(), stressRunsOf("3c"));
    }
}
