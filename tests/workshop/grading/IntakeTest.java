package workshop.grading;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;
import static workshop.grading.Upload.zip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import workshop.ExerciseSource;
import workshop.exercise.Catalog;

/** Finds each learner's answers in what a platform hands over, without running them. */
class IntakeTest {
    private static final Catalog CATALOG = Catalog.read(Path.of(""));
    private static final byte[] CODE = "class Stage1 {}".getBytes(UTF_8);

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Ada L_1_assignsubmission_file/w/src/Stage1.java | Bo_2_assignsubmission_file_/Stage1.java | Ada L,Bo
        Ada L_1_assignsubmission_file_Stage1.java       | Ada L_2_assignsubmission_file_x.java    | Ada L,Ada L
        Bo_2_assignsubmission_file/Stage1.java          | Bo_2_assignsubmission_onlinetext/a.html | Bo
        ada_1_51_Stage1-1.java                          | bo_LATE_2_52_Stage1.java                | ada,bo
        ada_1_51_Stage1.java                            | ada_1_52_Helper.java                    | ada
        ada_1_51_Stage1.java                            | bo_2_text.html                          | ada,bo
        anon_a1B2c_51_Stage1.java                       | LATE_anon_Zz9_52_Stage1.java            | anon_Zz9,anon_a1B2c
        hw-submissions/hw-ada/src/Stage1.java           | hw-submissions/hw-bo/README.md          | ada,bo
        class/ada/Stage1.java                           | class/bo/src/Stage1.java                | ada,bo
        ex1/Stage1.java                                 | ex3a/Stage3a.java                       | download
        hw1_2027_01_eli.zip                             | hw1_2027_01_flo.zip | hw1_2027_01_eli,hw1_2027_01_flo
        hw_10_12_eli.zip                                | hw_10_12_flo.zip        | hw_10_12_eli,hw_10_12_flo
        team_1_101_5001_Stage1.java                     | team_2_102_5002_Stage1.java             | team_1,team_2
        a_2026_101_5001_Stage1.java                     | b_2026_102_5002_Stage1.java             | a_2026,b_2026
        ada_101_5001_7700123_hw.zip                     | bo_102_5002_7700456_hw.zip              | ada,bo
        hw-submissions/hw-ada/.git/HEAD                 | hw-submissions/hw-bo/                   | ada,bo
        workshop/src/Stage1.java                        | __MACOSX/workshop/src/._Stage1.java     | download
        """)
    void splitsADownloadIntoLearners(String first, String second, String names) throws IOException {
        Path zip = Files.write(temp.resolve("download.zip"), zip(Map.of(first, CODE, second, CODE)));

        assertEquals(List.of(names.split(",")), learners(zip));
    }

    @Test
    void oneOfSeveralPathsIsOneLearnerAndIsNotNamedWorkshop() throws IOException {
        Path ada = Files.write(temp.resolve("ada.zip"), zip(Map.of("new/Stage1.java", CODE, "old/Stage1.java", CODE)));
        Path bo = Files.createDirectories(temp.resolve("bo/workshop"));

        assertEquals(List.of("ada", "bo"), learners(ada, bo));
    }

    @Test
    void aBareFileDoesNotMakeAClassOneLearner() throws IOException {
        Map<String, byte[]> files = Map.of("gil/Stage1.java", CODE, "hana/Stage1.java", CODE, "ivo-Stage1.java", CODE);

        assertEquals(
                List.of("gil", "hana", "ivo-Stage1.java"), learners(Files.write(temp.resolve("all.zip"), zip(files))));
    }

    private List<String> learners(Path... paths) throws IOException {
        try (var archives = new Archives(temp)) {
            return Downloads.split(List.of(paths), archives).stream()
                    .map(Downloads.HandIn::name)
                    .toList();
        }
    }

    @Test
    void keepsAHelperThatIsNamedLikeItsExerciseAndNamesOneThatClashes() throws IOException {
        WorkingCopy copy = copy(Map.of(
                "a/src/Stage1.java", CODE,
                "a/src/Stage1_Util.java", new byte[1],
                "a/src/Util.java", new byte[1],
                "b/src/Stage2.java", CODE,
                "b/src/Util.java", new byte[2]));

        assertEquals(1, Files.size(copy.folder().resolve("src/Stage1_Util.java")));
        assertContains(String.join(" ", copy.notes()), "b/src/Util.java was not used");
    }

    @Test
    void prefersAMisnamedAnswerToTheUntouchedStarter() throws IOException {
        byte[] starter = ExerciseSource.starter(CATALOG.find("1").orElseThrow()).getBytes(UTF_8);

        WorkingCopy copy = copy(Map.of("src/Stage1.java", starter, "src/Stage1 (1).java", CODE));

        assertEquals(List.of("src/Stage1 (1).java was graded as Stage1.java."), copy.notes());
        assertEquals("class Stage1 {}", Files.readString(copy.folder().resolve("src/Stage1.java")));
    }

    @Test
    void namesBothOfTwoAnswersAndAFileThatAnswersNothing() throws IOException {
        WorkingCopy copy = copy(Map.of("src/Stage1.java", CODE, "stage1.java", new byte[1], "Ids.java", new byte[2]));

        assertContains(String.join(" ", copy.notes()), "src/Stage1.java, stage1.java", "Ids.java");
        assertContains(copy(Map.of("work.rar", CODE)).notes().getFirst(), "work.rar");
    }

    @Test
    void refusesAnArchiveThatIsPastALimit() throws IOException {
        byte[] nested = CODE;
        for (int depth = 0; depth < 4; depth++) {
            nested = zip(Map.of(depth == 0 ? "Stage1.java" : "inner.zip", nested));
        }
        var many = new TreeMap<String, byte[]>();
        for (int number = 0; number <= 10_000; number++) {
            many.put("file" + number, new byte[0]);
        }

        assertRefused(Map.of("work.zip", nested), "3 deep");
        assertRefused(many, "10,000 files");
        assertRefused(Map.of("big", new byte[(100 << 20) + 1]), "100 MB");
        assertRefused(Map.of("src/../../Stage1.java", CODE), "leaves its folder");
    }

    @Test
    void aDamagedZipCostsOnlyItsOwnFiles() throws IOException {
        byte[] flipped = zip(Map.of("Stage1.java", CODE));
        flipped[45] ^= 1; // in the file's data, so that the zip can still be listed
        byte[] starter = ExerciseSource.starter(CATALOG.find("1").orElseThrow()).getBytes(UTF_8);

        for (byte[] damaged : List.of(CODE, flipped)) {
            WorkingCopy copy = copy(Map.of("Stage1.java", CODE, "old.zip", damaged));

            assertFalse(copy.isEmpty());
            assertContains(copy.notes().getFirst(), "old.zip cannot be unpacked");
            assertTrue(copy(Map.of("Stage1.java", starter, "work.zip", damaged)).isEmpty());
        }
    }

    private void assertRefused(Map<String, byte[]> files, String reason) {
        assertContains(assertThrows(IOException.class, () -> copy(files)).getMessage(), reason);
    }

    private WorkingCopy copy(Map<String, byte[]> files) throws IOException {
        Path zip = Files.write(Files.createTempFile(temp, "learner", ".zip"), zip(files));
        try (var archives = new Archives(temp)) {
            return new WorkingCopy(
                    Files.createTempDirectory(temp, "copy"), archives.list(zip), archives, CATALOG, Map.of());
        }
    }
}
