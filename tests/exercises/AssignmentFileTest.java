package exercises;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/** How an instructor's file is read, and what its mistakes are told. */
class AssignmentFileTest {
    private static final Catalog COURSE = Catalog.read(Path.of(""));

    /** The task looks like TOML, which must not mislead the search for a mistake's line. */
    private static final String FILE = """
        version = 1
        [[exercise]]
        id = "3c"
        points = 5

        [[exercise]]
        id = "4-cheap"
        task = '''
        [[exercise]]
        options = 1
        '''
        options = ["--faults=crash", "--rate 50"]
        # more
        [exercise.limits]
        ok_percent = 90
        server_msgs_per_op = 0.5
        """;

    @TempDir
    private Path folder;

    @Test
    void listsOurExercisesAndNewOnesThatBorrowFromTheirStage() throws IOException {
        Catalog catalog = read(FILE);

        assertEquals(List.of("3c", "4-cheap"), catalog.ids());
        assertEquals(
                List.of(5, 1),
                catalog.exercises().stream().map(Exercise::points).toList());
        Exercise cheap = catalog.exercises().getLast();
        assertEquals(catalog.find("4").orElseThrow().starter(), cheap.starter());
        assertEquals(
                Optional.of("--faults crash --rate 50 --limit server_msgs_per_op=0.5 --limit ok_percent=90"),
                cheap.terms());
    }

    @Test
    void readsAByteOrderMarkAndWindowsLineEndingsAlike() throws IOException {
        assertEquals(
                read(FILE).exercises(),
                read("\uFEFF" + FILE.replace("\n", "\r\n")).exercises());
    }

    @Test
    void readsTheNoBreakSpacesOfAWebPageAsSpaces() throws IOException {
        assertEquals(read(FILE).exercises(), read(FILE.replace(' ', '\u00a0')).exercises());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        version = 1 | # none                  |  1 | Begin the file with: version = 1
        version = 1 | version = 2             |  1 | Update the course
        points = 5  | points = "5"            |  4 | a whole number
        points = 5  | task = "Other"          |  4 | use a new id
        points = 5  | id = "3d"               |  4 | not valid TOML
        id = "3c"   | id = "3c-new"           |  2 | "task" is missing
        4-cheap     | 3c                      |  7 | listed twice
        4-cheap     | 4-a/../b                |  7 | must begin with a stage
        =crash      | =crush                  | 12 | a comma-separated list from
        --rate 50   | --bin node.sh           | 12 | Use only the options
        --rate 50   | @options.txt            | 12 | another file
        --rate 50   | -w echo                 | 12 | decides the workload
        --rate 50   | --topology line         | 12 | does not apply
        50"]        | 50"                     | 12 | close every quote and bracket
        '# more'    | hint = ["Think"]        | 13 | Did you mean hints?
        '# more'    | continues = "4-later"   | 13 | an earlier one
        '# more'    | starter = "Gone.java"   | 13 | no such file
        '# more'    | starter = "../A.java"   | 13 | inside the assignment
        '# more'    | solution = "/A.java"    | 13 | inside the assignment
        '# more'    | goal = 5                | 13 | a table
        '# more'    | goal = { wait_ms = 0 }  | 13 | no node can get wait_ms below 0
        '# more'    | goal.worst_lag_ms = 9   | 13 | needs the kafka workload
        ok_percent  | max_latency_ms          | 15 | use wait_ms
        = 90        | = 101                   | 15 | from 0 to 100
        = 0.5       | = nan                   | 16 | from 0 up
        _msgs_      | _messages_              | 16 | Did you mean server_msgs_per_op?
        """)
    void aMistakeGetsItsLineAndARemedy(String right, String wrong, int line, String remedy) {
        assertContains(mistake(FILE.replace(right, wrong)), "week 1.toml:" + line + ": ", remedy);
    }

    @Test
    void aStarterCannotReachOutsideByALinkOrByItsHeader(@TempDir Path outside) throws IOException {
        Files.createSymbolicLink(folder.resolve("Link.java"), Files.writeString(outside.resolve("A.java"), "//MAIN A"));
        Files.writeString(folder.resolve("Header.java"), "//MAIN B\n//SOURCES ../A.java");

        assertContains(mistake(FILE.replace("# more", "starter = 'Link.java'")), ":13: ", "inside the assignment");
        assertContains(mistake(FILE.replace("# more", "starter = 'Header.java'")), ":13: ", "needs ../A.java");
    }

    private String mistake(String text) {
        return assertThrows(UserError.class, () -> read(text)).getMessage();
    }

    private Catalog read(String text) throws IOException {
        return COURSE.withAssignment(Files.writeString(folder.resolve("week 1.toml"), text));
    }
}
