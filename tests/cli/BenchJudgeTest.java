package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import testing.FullRun;

/** The verb {@code bench-judge}, on as little as it takes. */
final class BenchJudgeTest {
    private static final Pattern ROW = Pattern.compile("(\\S.*?)  +\\d+\\.\\d+ +\\d+\\.\\d+ .*\\d+");

    /** The names of the rows. */
    private static List<String> measured(String... more) {
        var check = Check.run(List.of("bench-judge", "--seeds", "2", "--operations", "1000", "--seconds", "0"), more);
        check.passes();
        return check.out()
                .lines()
                .skip(1) // the names of the columns
                .map(line -> {
                    var row = ROW.matcher(line);
                    assertTrue(row.matches(), line);
                    return row.group(1);
                })
                .toList();
    }

    @Test
    void runs() {
        assertEquals(List.of("2 seeds of 3c", "the first run of 3d", "a run of 3d"), measured("3c", "3d", "--here"));
    }

    @Test
    @Tag("long")
    @FullRun
    void loopsBesideAnotherPart() {
        Check.run("bench-judge", "loops", "lists", "--runs=1", "--operations=1000", "--seconds=0")
                .passesWith("3c: the starter", "1.00", "4: retries a cas of an old value", "lists, 1,000");
    }

    @Test
    void learnersNeedABaseline() {
        assertContains(Check.run("bench-judge", "learners").err(), "Add --baseline COMMIT");
    }

    @Test
    void checkersAndFiles() {
        assertEquals(
                List.of(
                        "registers, 1,000",
                        "lists, 1,000",
                        "linearizable, 1,000",
                        "not linearizable, 1,000",
                        "written as EDN, 1,000",
                        "read as EDN, 1,000"),
                measured("registers", "lists", "linearizability", "files", "--here"));
    }
}
