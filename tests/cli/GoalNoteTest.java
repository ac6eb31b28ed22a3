package cli;

import org.junit.jupiter.api.Test;
import testing.FullRun;

/** The solution of 3c passes 3d, with many more messages than its goal. */
class GoalNoteTest {
    private static final String CHECK = "check 3d challenges/3c.java --seeds 1";

    @Test
    void aPassThatMissesTheGoalSaysSoAndOffersAHint() {
        Check.line(CHECK).passesWith("goal missed: server messages per operation was 2", "the goal is below 5", "hint");
    }

    @Test
    @FullRun
    void anotherRunHasNoGoal() {
        Check.line(CHECK + " --time-limit 2").passes().omits("goal");
    }

    @Test
    @FullRun
    void aPassThatMeetsTheGoalGetsNoNote() {
        Check.line("check 3d-hardened --seeds 1").passes().omits("goal");
    }
}
