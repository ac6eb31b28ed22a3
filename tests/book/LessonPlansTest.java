package book;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The lesson plans, in the order in which a class follows them. */
class LessonPlansTest {
    /** A puzzle shows only a first attempt, and an example is part of the task. */
    private static final Pattern PART_OF_A_SOLUTION =
            Pattern.compile("challenges/(\\w+)\\.adoc#(?!\\{[\\w-]*puzzle}|example)");

    private static final Pattern DURATION = Pattern.compile("(\\d+) minutes\\)?$");

    private static final Path TEACHING = Path.of("docs/teaching.adoc");

    private static List<String> steps() throws IOException {
        return steps(Files.readString(TEACHING));
    }

    private static List<String> steps(String plans) {
        return plans.lines().filter(line -> line.matches("\\|\\d:\\d\\d .*")).toList();
    }

    private static int startInMinutes(String step) {
        return 60 * Integer.parseInt(step.substring(1, 2)) + Integer.parseInt(step.substring(3, 5));
    }

    /** The plan on the log is for a new class. The other plans are for one class, which takes them in turn. */
    static List<Named<String>> classes() throws IOException {
        String text = Files.readString(TEACHING);
        String log = text.substring(text.indexOf("[[log]]"), text.indexOf("[[raft]]"));
        return List.of(Named.of("from stage 1", text.replace(log, "")), Named.of("from stage 5", log));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("classes")
    void noSlideShowsAStagesSolutionBeforeItsExercises(String plans) {
        String steps = String.join("\n", steps(plans));
        List<MatchResult> exhibits = PART_OF_A_SOLUTION.matcher(steps).results().toList();

        assertFalse(exhibits.isEmpty());
        for (MatchResult exhibit : exhibits) {
            // Later tasks on the same stage improve a node that passes, and may follow a drawing of their idea.
            Matcher firstTask =
                    Pattern.compile("watch " + exhibit.group(1) + "\\b").matcher(steps);
            boolean comesLater = firstTask.find() && firstTask.start() > exhibit.end();
            assertFalse(comesLater, exhibit.group() + " comes before an exercise");
        }
    }

    @Test
    void anExerciseOrABreakLeavesTimeForItsQuestion() throws IOException {
        List<String> steps = steps();
        int timed = 0;
        for (int index = 0; index + 1 < steps.size(); index++) {
            Matcher duration = DURATION.matcher(steps.get(index));
            if (duration.find()) {
                int available = startInMinutes(steps.get(index + 1)) - startInMinutes(steps.get(index));
                assertTrue(Integer.parseInt(duration.group(1)) < available, steps.get(index));
                timed++;
            }
        }
        assertTrue(timed > 0, "no step has a duration");
    }

    @Test
    void theBalanceInTheQuestionIsTheOneInItsDrawing() throws IOException {
        Matcher question = Pattern.compile("add (\\d+) to a balance of (\\d+).*\\|xref:\\S+6a.adoc#serial")
                .matcher(String.join("\n", steps()));
        assertTrue(question.find(), "no step asks about a balance and shows only the lost update");
        int amount = Integer.parseInt(question.group(1));
        int balance = Integer.parseInt(question.group(2));

        String drawing = Files.readString(Path.of("docs/drawings/6a-serial.svg"));
        assertContains(drawing, "read " + balance);
        assertContains(drawing, "result: " + (balance + amount));
        assertContains(drawing, "result: " + (balance + 2 * amount));
    }
}
