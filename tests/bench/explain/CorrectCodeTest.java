package bench.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.EditedSolution;

/** In these failures, the code that made the wrong reply is correct, so the explanation has to look elsewhere. */
@Tag("long")
class CorrectCodeTest {
    @TempDir
    private Path folder;

    @Test
    void aSkipIsTracedToTheRefusedCommit() throws IOException {
        EditedSolution node = EditedSolution.of("5a").replacing("return new CommitOffsetsOk();", """
            if (request.offsets().containsValue(1L)) throw new node.RpcError(30, "lost the race");
            return new CommitOffsetsOk();
            """);

        assertContains(explanation(node), "`commit_offsets` with error 30", "counts as failed", "Retry the commit");
    }

    @Test
    void bothSidesAreShownIfTheWinningWriteWasNeverSent() throws IOException {
        EditedSolution node = EditedSolution.of("6c")
                .replacing("long clock;", "long clock; Map<JsonNode, Long> seen = new HashMap<>();")
                .replacing("return new ReplicateOk();", """
                    request.writes().forEach(write -> seen.merge(write.key(), write.time(), Math::max));
                    return new ReplicateOk();
                    """)
                .replacing("if (outbox.isEmpty()) {", """
                    outbox.values().removeIf(write -> write.time() <= seen.getOrDefault(write.key(), 0L));
                    if (outbox.isEmpty()) {
                    """);

        assertContains(explanation(node), "n1 removed 702 from `outboxes", "did not apply", "Either write may win");
    }

    @Test
    void anOffsetThatGoesBackIsTracedToTheLowerCommit() throws IOException {
        EditedSolution node = EditedSolution.of("5a").replacing("Math::max", "(_, latest) -> latest");
        String explanation = explanation(node);
        assertContains(explanation, "`commit_offsets`", "does not keep the highest offset");
        assertTrue(explanation.matches("(.*?-> n0 commit_offsets ){2}.*Seen: .*"), explanation);
    }

    @Test
    void aSkipIsTracedToAnOffsetBelowOneThatWasShown() throws IOException, SourceProblem {
        EditedSolution.ofFile("challenges/exercises/5c-prefix-log.java")
                .replacing("private long counter;", "private long counter; private long highest;")
                .replacing(
                        "sync.appends().forEach(this::store);",
                        "sync.appends().forEach(each -> { store(each); highest = each.offset(); });")
                .replacing(".tailMap(offset)", ".subMap(offset, Math.max(offset, highest + 1))")
                .check(folder, "--strict --rate 1100 --time-limit 0.16 --key-count 4 --seed 33".split(" "))
                .failsWith("gave out offset 3", "had shown offset 4", "msg 701", "msg 702", "msg 703")
                .omits("had already");
    }

    private String explanation(EditedSolution node) throws IOException {
        return node.check(folder, "--strict").failsWith("✗").out().replaceAll("\\s+", " ");
    }
}
