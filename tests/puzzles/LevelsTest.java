package puzzles;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import site.ScenarioRecordings;
import tools.jackson.databind.json.JsonMapper;

/** Checks the course's own puzzles as the site gets them, from their stored recordings. */
class LevelsTest {
    static List<Puzzles.DesignData> designsOf(String puzzle) throws IOException {
        var recording = new ScenarioRecordings(Path.of(""))
                .stored("puzzles/" + puzzle)
                .orElseThrow(() -> new AssertionError(puzzle + " is stale: run ./jbang book --measure index"));
        return JsonMapper.shared()
                .treeToValue(recording.data().get("page"), Puzzles.PageData.class)
                .designs();
    }

    static Stream<String> names() {
        return Puzzles.ALL.stream().map(Puzzle::name);
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyMoveShowsAnEffect(String puzzle) throws IOException {
        for (Puzzles.DesignData design : designsOf(puzzle)) {
            Exploration.Graph graph = design.graph();
            for (Exploration.Vertex position : graph.positions()) {
                for (int choice = 0; choice < position.moves().size(); choice++) {
                    Move move = graph.moves().get(position.moves().get(choice));
                    String effect = graph.effects().get(position.effects().get(choice));
                    assertFalse(effect.isEmpty(), () -> design.file() + " needs a field or a remark for " + move);
                }
            }
        }
    }

    @Test
    void noLevelHasTheNameOfAnotherOrOfARepair() {
        var names = new HashSet<String>();
        Puzzles.ALL.forEach(puzzle -> puzzle.designs.forEach(design -> names.add(design.title)));
        for (Puzzle puzzle : Puzzles.ALL) {
            for (Design design : puzzle.designs) {
                puzzle.levelOf(design).ifPresent(level -> assertTrue(names.add(level), level + " is taken"));
            }
        }
    }

    @Test
    void aRefusedEntryAndADeposedLeaderAreExplained() throws IOException {
        List<String> effects =
                designsOf("OverwriteAMajority").getFirst().graph().effects();
        assertTrue(
                effects.stream().anyMatch(effect -> effect.matches(".*goes further back.*success=false.*n0 sends.*")));
        assertTrue(effects.stream().anyMatch(effect -> effect.matches(".*steps down. n2: .*role = FOLLOWER.*")));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        ElectTwoLeaders, 8a-bug-votes.java
        ElectTwoLeaders, 8a.java
        LoseACommit, 8b.java
        LoseACommit, 8b-longest-log.java
        LoseAValue, 3c-second-try.java
        LoseAValue, 3c.java
        LoseAValue, 3c-bug-outbox.java
        MissAnAdd, 4.java
        MissAnAdd, 4-write-first.java
        OvertakeACopy, 5b-awaits-copies.java
        OvertakeACopy, 5b.java
        OverwriteAMajority, 8b-one-entry.java
        SeeHalfATransaction, 9c-unlocked-reads.java
        SeeHalfATransaction, 9c-small-groups.java
        SkipAMessage, 5c-holds-back.java
        SkipAMessage, 5c-follows-peer.java
        SkipAMessage, 5c-watermark.java
        SplitTheReplicas, 6b.java
        SplitTheReplicas, 6b-no-tie-break.java
        TrustAStaleCache, 5c-caches-messages.java
        TrustAStaleCache, 5c-pushes-offsets.java
        VoteTwice, 8c-replies-first.java
        VoteTwice, 8c.java
        """)
    void aSavedWinStillNamesItsLevel(String puzzle, String file) throws IOException {
        assertTrue(designsOf(puzzle).stream().map(Puzzles.DesignData::file).anyMatch(file::equals));
    }
}
