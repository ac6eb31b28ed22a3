package puzzles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.source.SourceProblem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Building the book explores the chapters' puzzles, and test-book compares their pages with the simulator. */
class PuzzlesTest {
    private static final String WRONG = "challenges/variants/3c-flood-once.java";
    private static final String CORRECT = "challenges/3c.java";

    private static Board board(String file) throws SourceProblem {
        return Board.load(new LoseAValue(), Path.of(file));
    }

    private static String refusalOf(Board board) {
        return assertThrows(IllegalStateException.class, () -> Puzzles.explore(board, board))
                .getMessage();
    }

    @Test
    void aFirstAttemptMustBeBreakable() throws SourceProblem {
        assertEquals("no moves break the first attempt", refusalOf(board(CORRECT)));
    }

    @Test
    void aBreakableSolutionIsShownWithTheFewestMoves() throws SourceProblem {
        assertEquals(
                "these moves break the solution: [n0 → n1 deliver message=7: Drop, n0 → n2 deliver message=7: Drop,"
                        + " End the run: Wait 10 s, then read]",
                refusalOf(board(WRONG)));
    }
}
