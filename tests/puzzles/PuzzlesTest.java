package puzzles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** RecordingsTest explores the puzzles, and test-book compares their pages with the simulator. */
class PuzzlesTest {
    private static final Path ROOT = Path.of("");
    private static final String WRONG = "challenges/exercises/3c-broadcast.java";
    private static final String CORRECT = "challenges/3c.java";

    private static final class OneValue extends Puzzle {
        OneValue(String firstAttempt, String solution) {
            super("3c", "One value", 2);
            goal("Lose it.", List.of("lost"));
            prepare(client("Client", "n0", "broadcast 7"));
            hold("gossip");
            allow(1, Move.Kind.DROP);
            endWithReads("read", "n1");
            firstAttempt(firstAttempt);
            solution("Retry", solution);
        }
    }

    private static String refusalOf(Puzzle puzzle) {
        return assertThrows(IllegalStateException.class, () -> Puzzles.explore(ROOT, puzzle))
                .getMessage()
                .replace("docs/puzzles/OneValue.java: ", "");
    }

    private static Board firstBoardOf(Puzzle puzzle) throws SourceProblem {
        return new Board(ROOT, puzzle, puzzle, puzzle.designs.getFirst());
    }

    @Test
    void aFirstAttemptMustBeBreakable() {
        assertEquals("no moves break 3c.java", refusalOf(new OneValue(CORRECT, CORRECT)));
    }

    @Test
    void aTemptingRepairMustBeBreakable() {
        var puzzle = new OneValue(WRONG, CORRECT);
        puzzle.temptingRepair("Try twice", "docs/puzzles/nodes/3c-second-try.java");
        assertEquals("no moves break 3c-second-try.java", refusalOf(puzzle));
    }

    @Test
    void aBreakableSolutionIsShownWithTheFewestMoves() {
        assertEquals(
                "these moves break the solution: [n0 → n1 gossip values=[7]: Drop, End the run: Wait 10 s, then read]",
                refusalOf(new OneValue(WRONG, WRONG)));
    }

    @Test
    void codeThatIsGoneIsNamed() {
        var puzzle = new OneValue(WRONG, CORRECT);
        puzzle.designs.getFirst().code("void renamed(");
        assertEquals("no line of 3c-broadcast.java begins with \"void renamed(\"", refusalOf(puzzle));
    }

    @Test
    void aPreparationThatCannotHappenIsNamed() {
        var puzzle = new OneValue(WRONG, CORRECT);
        puzzle.prepare(new Action.Deliver("n0", "n1", "gossip"));
        assertEquals("no gossip from n0 to n1 is among the waiting messages []", refusalOf(puzzle));
    }

    @Test
    void aMoveLightsTheLinesThatChangeAFieldOrSendAMessage() throws SourceProblem {
        var puzzle = new OneValue(WRONG, CORRECT);
        puzzle.prepare();
        puzzle.designs.getFirst().code("on(Broadcast.class", "on(Gossip.class", "private void sendToPeers(");
        Board board = firstBoardOf(puzzle);
        List<Move> broadcast = board.summaryAfter(List.of()).moves();
        assertEquals(
                List.of(
                        "[n0] seen.add(request.message());",
                        "[n0] sendToPeers(new Gossip(List.of(request.message())));",
                        "[n0] return new BroadcastOk();",
                        "[n0] send(peer, gossip);"),
                litLines(board, broadcast));
        Move deliver = board.summaryAfter(broadcast).moves().getFirst();
        assertEquals(
                List.of("[n1] seen.addAll(gossip.values());"), litLines(board, List.of(broadcast.getFirst(), deliver)));
    }

    @Test
    void aMoveSaysWhatItChangedAndAnIdleOneNeedsARemark() throws SourceProblem {
        var puzzle = new OneValue(WRONG, CORRECT);
        puzzle.prepare();
        puzzle.show("seen");
        Board board = firstBoardOf(puzzle);
        Position start = board.positionAfter(List.of());
        Move broadcast = start.moves().getFirst();
        var idle = new Turn(start, broadcast, start);
        assertEquals("", idle.describe(puzzle));

        puzzle.remark(turn -> turn.isIdle(Move.Kind.REQUEST), "n0 ignores it.");
        assertEquals("n0 ignores it.", idle.describe(puzzle));
        assertEquals(
                "n0: seen gains 7. Client at n0: broadcast 7 ⇒ broadcast_ok. n0 sends gossip to n1.",
                new Turn(start, broadcast, board.positionAfter(List.of(broadcast))).describe(puzzle));
    }

    @Test
    void aRepairWithoutALevelNameIsNumbered() {
        var puzzle = new OneValue(WRONG, CORRECT);
        Design repair = puzzle.temptingRepair("Try twice", WRONG);
        assertEquals("One value, round 2", puzzle.levelOf(repair).orElseThrow());
    }

    private static List<String> litLines(Board board, List<Move> moves) {
        return board.linesOfLast(moves).stream()
                .map(lit ->
                        lit.nodes() + " " + board.code.get(lit.index()).text().strip())
                .toList();
    }
}
