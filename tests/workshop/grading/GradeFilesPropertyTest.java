package workshop.grading;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import workshop.PlatformName;
import workshop.PlatformName.Platform;
import workshop.TextFiles;
import workshop.WorkspaceReport;
import workshop.exercise.Catalog;

/** No sequence of gradings into one sheet loses a mark, a feedback page or an upload, or mixes two gradings. */
class GradeFilesPropertyTest {
    private static final int SEQUENCES = 5;
    private static final Catalog COURSE = Catalog.read(Path.of(""));
    private static final Pattern FILE = Pattern.compile("(?<grading>grades(-(earlier|unfinished)-\\d+)?)(?<rest>.*)");

    private enum Outcome {
        FINISHES,
        FINISHES_AFTER_THE_SHEET_WAS_TAKEN_AWAY,
        HAS_NOTHING_TO_GRADE,
        IS_INTERRUPTED,
        CANNOT_WRITE_FEEDBACK,
        CANNOT_WRITE_AN_UPLOAD,
        CANNOT_WRITE_THE_SHEET
    }

    @TempDir
    private Path temp;

    private final Random random = new Random(1);

    @Test
    void everyEarlierGradingStaysWhole() throws IOException {
        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            Path folder = Files.createTempDirectory(temp, "marks");
            var history = new ArrayList<>(List.of(Outcome.values()));
            history.addAll(List.of(Outcome.FINISHES, Outcome.FINISHES));
            Collections.shuffle(history, random);
            for (int week = 0; week < history.size(); week++) {
                if (history.get(week) == Outcome.FINISHES_AFTER_THE_SHEET_WAS_TAKEN_AWAY) {
                    Files.deleteIfExists(folder.resolve("grades.csv"));
                }
                Map<String, Map<String, String>> before = gradingsIn(folder);

                grade(folder, "week" + week, history.get(week));

                Map<String, Map<String, String>> after = gradingsIn(folder);
                before.forEach((name, files) -> assertTrue(after.containsValue(files), name + " in " + history));
            }
        }
    }

    private void grade(Path folder, String week, Outcome outcome) throws IOException {
        Path sheet = folder.resolve("grades.csv");
        var target = new GradePaths(sheet);
        GradePaths draft = target.isFree() ? target : target.firstFree("unfinished");
        List<Grade> grades = randomClass(week, target.feedback(), outcome != Outcome.HAS_NOTHING_TO_GRADE);
        try (var files = new GradeFiles(sheet, COURSE, _ -> {})) {
            Runnable finish = () -> files.finish(grades, text -> TextFiles.update(sheet, text.getBytes(UTF_8)));
            switch (outcome) {
                case IS_INTERRUPTED -> files.saveSoFar(grades);
                case HAS_NOTHING_TO_GRADE -> finish.run();
                case CANNOT_WRITE_FEEDBACK -> {
                    String learner = grades.getLast().report().name();
                    failAt(draft.feedback().resolve(learner).resolve(FeedbackPage.FILE), finish);
                }
                case CANNOT_WRITE_AN_UPLOAD -> failAt(draft.upload(platformOf(grades.getLast()), ".zip"), finish);
                case CANNOT_WRITE_THE_SHEET -> failToReplaceSheet(files, grades);
                default -> {
                    finish.run();
                    assertHoldsExactly(grades, gradingsIn(folder).get("grades"));
                }
            }
        }
    }

    /** A folder in a file's place makes the write fail, as a full disk would. */
    private static void failAt(Path file, Runnable finish) throws IOException {
        Path obstacle = Files.createDirectories(file.resolve("obstacle"));
        assertThrows(UserError.class, finish::run);
        Files.delete(obstacle);
        Files.delete(file);
    }

    private static void failToReplaceSheet(GradeFiles files, List<Grade> grades) {
        var fullDisk = new UserError("No space left on device");
        try {
            files.finish(grades, _ -> {
                throw fullDisk;
            });
        } catch (UserError e) {
            assertEquals(fullDisk, e); // A first grading has no sheet to replace, and so does not fail.
        }
    }

    private static void assertHoldsExactly(List<Grade> grades, Map<String, String> files) {
        var expected = new TreeSet<>(Set.of(".csv"));
        for (Grade grade : grades) {
            String name = grade.report().name();
            String upload = platformOf(grade) == Platform.MOODLE ? "-for-moodle" : "-for-canvas";
            expected.addAll(List.of("-feedback/" + name + "/" + FeedbackPage.FILE, upload + ".csv", upload + ".zip"));
            assertContains(files.get(".csv"), grade.report().folder());
            assertContains(files.get(upload + ".csv"), name);
        }
        assertEquals(expected, files.keySet());
    }

    private List<Grade> randomClass(String week, Path feedback, boolean canBeGraded) {
        Platform platform = random.nextBoolean() ? Platform.MOODLE : Platform.CANVAS;
        var grades = new ArrayList<Grade>();
        for (int id = random.nextInt(1, 4); id < 4; id++) {
            String name = "learner" + id;
            Optional<String> error = canBeGraded ? Optional.empty() : Optional.of("empty");
            var report =
                    new WorkspaceReport(week + "/" + name, name, error, Optional.empty(), Optional.empty(), List.of());
            var page = new FeedbackPage(report, List.of(week));
            var handedIn = new PlatformName(platform, name, String.valueOf(id), false, "", "50", "Stage1.java");
            Path file = feedback.resolve(name).resolve(FeedbackPage.FILE);
            grades.add(new Grade(report, List.of(handedIn), Map.of(), page, Map.of(file, page.html())));
        }
        return grades;
    }

    private static Platform platformOf(Grade grade) {
        return grade.platformNames().getFirst().platform();
    }

    /** Maps a name such as {@code grades-earlier-1} to its files' contents, by the rest of their paths. */
    private static Map<String, Map<String, String>> gradingsIn(Path folder) throws IOException {
        var gradings = new TreeMap<String, Map<String, String>>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                Matcher name = FILE.matcher(folder.relativize(file).toString().replace('\\', '/'));
                assertTrue(name.matches(), file::toString);
                gradings.computeIfAbsent(name.group("grading"), _ -> new TreeMap<>())
                        .put(name.group("rest"), Files.readString(file, ISO_8859_1));
            }
        }
        return gradings;
    }
}
