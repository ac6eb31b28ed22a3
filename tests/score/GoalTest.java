package score;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GoalTest {
    private static final List<Goal> GOALS = List.of(new Goal(Figure.SERVERS, 5), new Goal(Figure.OK, 99.5));

    @Test
    void aCostMustBeLowerAndSuccessesHigher() {
        assertEquals(List.of(), Goal.missed(GOALS, Map.of(Figure.SERVERS, 4.99, Figure.OK, 99.6)));
        assertEquals(
                List.of(
                        "server messages per operation was 5.00; the goal is below 5",
                        "succeeded (%) was 99.5; the goal is above 99.5"),
                Goal.missed(GOALS, Map.of(Figure.SERVERS, 5.0, Figure.OK, 99.5)));
    }

    @Test
    void aFigureThatWasNotMeasuredMissesNoGoal() {
        assertEquals(List.of(), Goal.missed(GOALS, Map.of(Figure.WAIT, 100.0)));
    }
}
