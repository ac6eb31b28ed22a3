package workshop.grading;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.plan.Phase;
import bench.run.Outcome;
import bench.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import score.Samples;
import workshop.ExerciseSource;
import workshop.TextFiles;
import workshop.exercise.Catalog;
import workshop.judge.EchoNodes;
import workshop.judge.FailedSeed;
import workshop.judge.Isolation;
import workshop.judge.Judgement;
import workshop.judge.Submission;
import workshop.judge.WarmJudge;

/** What becomes of verdicts: the sheet, the feedback and the uploads. Each test chooses the verdicts itself. */
class MarksTest {
    private static final Catalog COURSE = Catalog.read(Path.of(""));
    private static final Judgement PASSED = new Judgement.Passed(List.of(), Samples.of(List.of()), true, List.of());
    private static final Judgement VACUOUS = new Judgement.Inconclusive("nothing was read", List.of());
    private static final String CODE = "class Stage1 {}";
    private static final String ASSIGNMENT = """
        version = 1
        [[exercise]]
        id = "1"
        points = 3
        [[exercise]]
        id = "2"
        """;

    @TempDir
    private Path temp;

    private final Map<String, byte[]> download = new TreeMap<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private String assignment = ASSIGNMENT;

    @Test
    void anInterruptedFirstGradingHasARowForEveryLearner() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);
        handIn("bo_102_5002_notes.txt", "");

        assertThrows(CancellationException.class, () -> grade(MarksTest::interrupt));

        assertLinesMatch(List.of(".*ada_101\",,,.*did not reach.*", ".*bo_102\",,,.*notes.txt.*"), rows("grades.csv"));
        assertFalse(Files.exists(temp.resolve("grades-for-canvas.csv")));
    }

    @Test
    void anInterruptedSecondGradingKeepsTheMarksAndFeedback() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);
        handIn("bo_102_5002_Stage1.java", CODE);
        List<String> finished = grade(_ -> PASSED);
        download.remove("ada_101_5001_Stage1.java");
        handIn("ada_101_5003_notes.txt", "");

        assertThrows(CancellationException.class, () -> grade(MarksTest::interrupt));

        assertEquals(finished, rows("grades.csv"));
        assertContains(Files.readString(temp.resolve("grades-feedback/ada_101/feedback.html")), "3 of 4");
        assertLinesMatch(List.of(".*notes.txt.*", ".*did not reach.*"), rows("grades-unfinished-1.csv"));
        assertContains(log.toString(), "grades-unfinished-1.csv", "grades.csv is unchanged");

        assertContains(grade(_ -> PASSED).getFirst(), "notes.txt");
        assertContains(Files.readString(temp.resolve("grades-feedback/ada_101/feedback.html")), "notes.txt");
        assertFalse(Files.exists(temp.resolve("grades-unfinished-2.csv")));
    }

    @Test
    void aFailedWriteKeepsBothTheOldMarksAndTheNew() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);
        List<String> finished = grade(_ -> PASSED);
        handIn("bo_102_5002_Stage1.java", CODE);
        Path upload = temp.resolve("grades-unfinished-1-for-canvas.zip");

        assertThrows(
                UserError.class,
                () -> grade(_ -> {
                    upload.resolve("obstacle").toFile().mkdirs();
                    return PASSED;
                }));

        assertEquals(finished, rows("grades.csv"));
        assertEquals(1, rows("grades-for-canvas.csv").size());
        assertContains(rows("grades-unfinished-1.csv").getLast(), "bo_102\",3,4,");
    }

    @Test
    void theWrongDownloadDoesNotReplaceTheSheet() throws IOException {
        handIn("Stage1.java", CODE);
        List<String> finished = grade(_ -> PASSED);
        download.clear();
        handIn("slides.pdf", "");

        assertEquals(finished, grade(_ -> PASSED));
    }

    @Test
    void gradingOneLearnerAgainKeepsTheMarksOfTheClass() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);
        handIn("bo_102_5002_Stage1.java", CODE);
        List<String> ofClass = grade(_ -> PASSED);
        download.remove("ada_101_5001_Stage1.java");

        assertEquals(1, grade(_ -> PASSED).size());

        assertEquals(ofClass, rows("grades-earlier-1.csv"));
        assertEquals(2, rows("grades-earlier-1-for-canvas.csv").size());
        assertEquals(2, unpacked("grades-earlier-1-for-canvas.zip").size());
        assertEquals(1, rows("grades-for-canvas.csv").size());
        assertContains(log.toString(), "grades-earlier-1.csv", "grades-earlier-1-for-canvas.zip");
    }

    @Test
    void nextWeekKeepsThisWeeksMarksAndTheFilesThatTheirReplaysName() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);
        grade(_ -> new Judgement.NotRunnable("does not compile"));
        handIn("ada_101_5001_Stage1.java", "class NextWeek {}");
        assignment = ASSIGNMENT.replace("\"2\"", "\"3a\"");

        assertContains(grade(_ -> PASSED).getFirst(), ",3,4,");

        Path replayed = temp.resolve("grades-earlier-1-feedback/ada_101/src/Stage1.java");
        assertContains(
                Files.readString(temp.resolve("grades-earlier-1.csv")), "2 status", ",0,4,", replayed.toString());
        assertEquals(CODE, Files.readString(replayed));
        assertContains(Files.readString(temp.resolve("grades-earlier-1-feedback/ada_101/feedback.html")), "0 of 4");
    }

    @Test
    void aStudentNumberInAFilesNameIsNotTakenForCanvassNumber() throws IOException {
        handIn("ada_4521_950000_1234567_Stage1.java", CODE);
        handIn("bo_185000_950420_Stage1.java", CODE);

        grade(_ -> PASSED);

        assertEquals(List.of("\"ada\",4521,,,,3", "\"bo\",185000,,,,3"), rows("grades-for-canvas.csv"));
    }

    @Test
    void aCommonSolutionDoesNotListTheWholeClassInEveryRow() throws IOException {
        for (String learner : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
            handIn(learner + "/Stage1.java", CODE);
        }

        assertContains(grade(_ -> PASSED).getFirst(), "\"b, c, d, e, f and 2 more in 1\"");
    }

    @Test
    void moodleGetsMarksAndFeedbackByNumber() throws IOException {
        handIn("Ng, Jo_101_assignsubmission_file/Stage1.java", CODE);
        handIn("Ng, Jo_102_assignsubmission_file/notes.txt", "");
        handIn("Default group_assignsubmission_file/Stage1.java", CODE);

        assertContains(grade(_ -> PASSED).getLast(), ",102,");

        assertLinesMatch(
                List.of(
                        "Identifier,Full name,Grade,Last modified (grade)",
                        "Participant 101,\"Ng, Jo\",3,[-\\d]+T[:\\d]+Z"),
                Files.readAllLines(temp.resolve("grades-for-moodle.csv")));
        assertLinesMatch(
                List.of(
                        "(?s)Ng, Jo_101_assignsubmission_file_/feedback.html: .*3 of 4.*",
                        "(?s)Ng, Jo_102_assignsubmission_file_/feedback.html: .*notes.txt.*"),
                unpacked("grades-for-moodle.zip"));
        assertContains(log.toString(), "No mark to upload for Ng, Jo (102)", "Nothing to upload for Default group");
    }

    @Test
    void canvasGetsFeedbackThatOpensUnderTheNameOfTheLearnersFile() throws IOException {
        handIn("ada_LATE_101_5000_essay.pdf", "");
        handIn("ada_LATE_101_5001_Stage1.java", CODE);
        handIn("anon_a1B2c_5003_Stage1.java", CODE);
        handIn("bo_103_text.html", "");
        download.put("team_7_102_5002_work.zip", Upload.zip(Map.of("Stage2.java", CODE.getBytes(UTF_8))));

        assertContains(grade(_ -> PASSED).getFirst(), ",101,\"late\",");

        assertEquals(
                List.of(
                        "Student,ID,SIS User ID,SIS Login ID,Section,\"week1\"",
                        "\"ada\",101,,,,3",
                        "\"team_7\",102,,,,1"),
                Files.readAllLines(temp.resolve("grades-for-canvas.csv")));
        assertLinesMatch(
                List.of(
                        "(?s)ada_101_5001_feedback.txt: Feedback for ada.*3 of 4.*",
                        "(?s)anon_a1B2c_5003_feedback.txt: .*",
                        "(?s)team-7_102_5002_feedback.zip/feedback.html: <.*1 of 4.*"),
                unpacked("grades-for-canvas.zip"));
    }

    @Test
    void namesClassmatesWithTheSameCodeUnlessItIsOurs() throws IOException {
        handIn("ada/Stage1.java", CODE);
        handIn("bo/Stage1.java", "// mine\nclass Mine {\r\n}");
        handIn("cy/Stage1.java", "class Stage1 { int other; }");
        for (String learner : List.of("ada", "cy")) {
            handIn(
                    learner + "/Stage2.java",
                    ExerciseSource.solution(COURSE.find("2").orElseThrow()));
        }

        assertLinesMatch(List.of(".*,\"bo in 1\"", ".*,\"ada in 1\"", ".*,\"\""), grade(_ -> PASSED));
    }

    @Test
    void namesAMisnamedFileButNoHelperStarterOrWorkOfAnotherWeek() throws IOException {
        handIn("src/Stage1.java", "//SOURCES Helper.java\n" + CODE);
        handIn("src/Helper.java", "class Helper {}");
        handIn("src/Stage3a.java", ExerciseSource.starter(COURSE.find("3a").orElseThrow()));
        handIn("src/Stage4.java", "//SOURCES Counter.java\nclass Stage4 {}");
        handIn("src/Counter.java", "class Counter {}");
        handIn("src/Stage5cDurable.java", "class Stage5cDurable {}");
        handIn("src/Ids.java", "class Ids {}");
        handIn("src/Stage2Final.java", "class Stage2Final {}");

        assertContains(grade(_ -> PASSED).getFirst(), ",3,4,\"Not graded", ": src/Ids.java, src/Stage2Final.java.\"");

        handIn("src/Stage2.java", "class Stage2 {}");
        assertContains(grade(_ -> PASSED).getFirst(), ",4,4,\"\",");
    }

    @Test
    void namesTheStagesOwnFileOnlyIfTheAssignedExerciseHasNoAnswer() throws IOException {
        assignment += "[[exercise]]\nid = \"4-cheap\"\ntask = \"Be cheap.\"";
        handIn("src/Stage1.java", CODE);
        handIn("src/Stage4.java", "class Stage4 {}");

        assertContains(grade(_ -> PASSED).getFirst(), ",3,5,\"Not graded", ": src/Stage4.java.\"");

        handIn("src/Stage4Cheap.java", "class Stage4Cheap {}");
        assertContains(grade(_ -> PASSED).getFirst(), ",4,5,\"\",");
    }

    @Test
    void ignoresLastWeeksAnswerToTheSameStageOnceThisWeeksIsThere() throws IOException {
        assignment += "[[exercise]]\nid = \"4-fast\"\ntask = \"Be fast.\"";
        handIn("src/Stage1.java", CODE);
        handIn("src/Stage4Cheap.java", "class Stage4Cheap {}");
        handIn("src/Stage4Fast.java", "class Stage4Fast {}");

        assertContains(grade(_ -> PASSED).getFirst(), ",4,5,\"\",");
    }

    @Test
    void repeatsOnlyTheUndecidedExerciseOnceAllWorkersHaveStopped() throws IOException {
        handIn("ada/Stage1.java", EchoNodes.THREADED);
        handIn("ada/Stage2.java", CODE);
        handIn("bo/Stage1.java", CODE);

        List<String> rows = grade(submission -> {
            log.add("run");
            boolean isAlone = Collections.frequency(log, "stop") == 2;
            return isAlone || submission.text().equals(CODE) ? PASSED : VACUOUS;
        });

        assertContains(rows.getFirst(), "ada\",4,4,\"\",");
        assertEquals(4, Collections.frequency(log, "run"));
    }

    @Test
    void anUndecidedNodeGetsNoMarkButALazySimulatedOneGetsZero() throws IOException {
        handIn("busy_101_5001_Stage1.java", EchoNodes.THREADED);
        handIn("lazy_102_5002_Stage1.java", EchoNodes.CORRECT);

        List<String> rows = grade(_ -> VACUOUS);

        assertContains(rows.getFirst(), "101\",,,\"Exercise 1 could not be verified", "nothing was read");
        assertContains(rows.getLast(), "102\",0,4,", "nothing was read");
        assertEquals(List.of("\"lazy\",102,,,,0"), rows("grades-for-canvas.csv"));
    }

    @Test
    void aJudgeThatDiesIsTriedOnceMore() throws IOException {
        handIn("Stage1.java", CODE);
        var died = new Judgement.Aborted("The judge's process exited.");

        assertContains(grade(_ -> died).getFirst(), "\",,,\"Exercise 1", "the judge failed", died.message());
        log.clear();
        assertContains(grade(_ -> log.contains("stop") ? PASSED : died).getFirst(), ",3,4,");
    }

    @Test
    void aFaultOfTheMachineOrTheJdkGivesNoMarkButTheNodesOwnGivesZero() throws IOException {
        Map<String, Judgement> verdicts = Map.of(
                "a", failure(Outcome.NODE_FAILURE, "n0 could not be started: error=11"),
                "b", failure("exception", "n0 threw java.lang.InternalError, at Stage1.java:9"),
                "c", new Judgement.NotRunnable("Stage1.java:3: the node's constructor throws java.lang.InternalError"),
                "d", failure("exception", "n0 threw java.lang.IllegalStateException, at Stage1.java:9"),
                "e", failure("mismatch", "received \"n0 could not be started: \""));
        verdicts.keySet().forEach(learner -> handIn(learner + "/Stage1.java", learner));

        List<String> rows = grade(submission -> verdicts.get(submission.text()));

        rows.subList(0, 3).forEach(row -> assertContains(row, "\",,,", "the judge failed"));
        rows.subList(3, 5).forEach(row -> assertContains(row, ",0,4,\"\","));
    }

    private static Judgement failure(String anomaly, String text) {
        var seed = new FailedSeed(Phase.OFFICIAL_RUNS, null, 1, false);
        var problem = new Judgement.Problem(anomaly, 1, text, true);
        return new Judgement.Failed(seed, "a run", List.of(problem), "./jbang check Stage1.java", List.of());
    }

    @Test
    void aNodeThatUsesUpTheJudgesTimeTwiceGetsZero() throws IOException {
        handIn("Stage1.java", CODE);
        var tooSlow = new Judgement.Aborted("The judge gave up.", Judgement.Aborted.Cause.NODE_TOO_SLOW);

        assertContains(grade(_ -> tooSlow).getFirst(), ",0,4,");
        assertEquals(2, Collections.frequency(log, "stop"));
    }

    @Test
    void aForbiddenCallGetsNoMarkAndNoSecondTry() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);
        var refused = new Judgement.Aborted("Stage1.java:3 uses a.B.c", Judgement.Aborted.Cause.FORBIDDEN_USE);

        assertContains(grade(_ -> refused).getFirst(), "101\",,,\"Exercise 1 was not graded", refused.message());
        assertEquals(1, Collections.frequency(log, "stop"));
    }

    @Test
    void onlyTheInstructorsReplayRunsInTheSandbox() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);

        assertContains(grade(_ -> new Judgement.NotRunnable("does not compile")).getFirst(), "jbang check --sandbox ");
        assertFalse(Files.readString(temp.resolve("grades-feedback/ada_101/feedback.html"))
                .contains("--sandbox"));
    }

    @Test
    void anAccentInAnotherEncodingCostsNoPointsAndIsAProblem() throws IOException {
        download.put("src/Stage1.java", ("//SOURCES Helper.java\n" + CODE + " // José").getBytes(ISO_8859_1));
        download.put("src/Helper.java", "class Helper {} // José".getBytes(ISO_8859_1));

        assertContains(
                grade(_ -> PASSED).getFirst(),
                ",3,4,\"src/Stage1.java is not valid UTF-8",
                "src/Helper.java is not valid UTF-8");
    }

    @Test
    void aFileThatCannotBeReadIsAProblem() throws IOException {
        handIn("ada/Stage1.java", CODE + " ".repeat(TextFiles.MAX_BYTES));
        handIn("bo/Stage1.java", "//SOURCES Helper.java\n" + CODE);

        List<String> rows = grade(_ -> PASSED);

        assertContains(rows.getFirst(), ",0,4,\"Stage1.java cannot be read, because it is larger than 1 MB.\"");
        assertContains(rows.getLast(), ",0,4,\"src/Stage1.java:1: //SOURCES Helper.java: there is no file src/Helper");
    }

    @Test
    void feedbackDoesNotNameTheInstructorsFolders() throws IOException {
        handIn("ada_101_5001_Stage1.java", CODE);

        grade(_ -> new Judgement.NotRunnable(
                "Add //SOURCES " + Path.of("shared/node").toAbsolutePath()));

        assertContains(
                Files.readString(temp.resolve("grades-feedback/ada_101/feedback.html")),
                "//SOURCES ../shared/node",
                "<pre>./jbang check src/Stage1.java");
    }

    private static Judgement interrupt(Submission submission) {
        throw new CancellationException(submission.file());
    }

    private void handIn(String path, String text) {
        download.put(path, text.getBytes(UTF_8));
    }

    private List<String> grade(Function<Submission, Judgement> verdicts) throws IOException {
        Catalog catalog = COURSE.withAssignment(Files.writeString(temp.resolve("week1.toml"), assignment));
        Path zip = Files.write(temp.resolve("download.zip"), Upload.zip(download));
        Path sheet = temp.resolve("grades.csv");
        var worker = new LearnerGrader.Worker(
                (submission, _) -> new WarmJudge.Result(
                        verdicts.apply(submission), List.of(), submission.text().equals(EchoNodes.THREADED)),
                () -> log.add("stop"));
        try (var files = new GradeFiles(sheet, catalog, log::add)) {
            var grading = new Grading(
                    catalog, 1, Isolation.SANDBOX, Optional.of(files.feedbackFolder()), log::add, _ -> worker);
            files.finish(
                    grading.grade(List.of(zip), files::saveSoFar),
                    text -> TextFiles.update(sheet, text.getBytes(UTF_8)));
        }
        return rows("grades.csv");
    }

    private List<String> rows(String sheet) throws IOException {
        return Files.readAllLines(temp.resolve(sheet)).stream().skip(1).toList();
    }

    /** Returns "PATH: TEXT" for each file. */
    private List<String> unpacked(String zip) throws IOException {
        var files = new ArrayList<String>();
        try (var archives = new Archives(temp)) {
            for (Entry file : archives.expand(archives.list(temp.resolve(zip)))) {
                try (InputStream in = file.content().open()) {
                    files.add(file.path() + ": " + new String(in.readAllBytes(), UTF_8));
                }
            }
        }
        return files;
    }
}
