package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;
import static workshop.Workspaces.CATALOG;
import static workshop.Workspaces.exercise;

import bench.run.Stage;
import bench.steps.StepRule;
import bench.support.ExitCodes;
import bench.task.Rule;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import tools.jackson.databind.JsonNode;
import workshop.judge.EchoNodes;
import workshop.judge.Sandboxes;

/** The verbs task, hint, solution and progress. */
class WorkshopVerbsTest {
    @TempDir
    Path temp;

    private Workspace ada;

    @BeforeEach
    void createWorkspace() throws IOException {
        ada = Workspaces.withStarters(temp.resolve("ada"), "1", "2", "3a", "3b");
    }

    @Test
    void taskShowsTheCurrentExerciseAndACommandThatJudgesIt() {
        ada.select(exercise("2-bug"));

        var out = inWorkspace("task").out();

        assertContains(out, "Exercise 2-bug", exercise("2-bug").task(), "Stage2Bug.java --faults crash");
    }

    @Test
    void taskListsEveryRuleButKeepsTheStepRulesBack() {
        String out = inWorkspace("task", "8b").out().replaceAll("\\s+", " ");

        for (Rule rule : Stage.taskOf("8b").ownRules()) {
            assertContains(out, rule.sentence().replaceAll("[`_]|\\.$", ""));
        }
        for (StepRule rule : Stage.taskOf("8b").stepRules()) {
            assertFalse(out.contains(rule.sentence()), out);
        }
    }

    @Test
    void taskOffersToCarryCodeForward() throws IOException {
        Workspaces.solve(ada, "3a");
        assertContains(inWorkspace("task", "3b").out(), "task 3b --carry-forward");

        var out = inWorkspace("task", "3B", "--carry-forward").out();

        assertContains(out, "Copied your code");
        assertFalse(out.contains("--carry-forward"), out);
        assertEquals(Status.STARTED, ada.status(exercise("3b")));
    }

    @Test
    void hintRevealsOneMoreEachTimeAndExplainsTheLastAnomaly() {
        var first = inWorkspace("hint", "2").out();
        assertContains(first, "Hint 1 of 3", firstLine(exercise("2").hints().getFirst()), "For the next hint");
        assertFalse(first.contains("Hint 2"), first);

        ada.recordFailure(exercise("2"), Optional.of("duplicated"));
        var anomalyHint = firstLine(CATALOG.anomaly("duplicated").orElseThrow().hint());
        var second = inWorkspace("hint", "2").out();
        assertContains(second, "Hint 2 of 3", "failed with duplicated", anomalyHint);
        assertContains(second, "The field guide", "gallery");
        assertFalse(second.contains("left behind"), "the guide's short names mean nothing outside it");

        inWorkspace("hint", "2");
        assertContains(inWorkspace("hint", "2").out(), "Hint 3 of 3", "That was the last hint");
        assertFalse(inWorkspace("hint", "2", "-n", "1").out().contains("Hint 2"));
        assertEquals(3, ada.progress().of("2").hintsShown());
    }

    @Test
    void solutionPrintsAReplacementForTheLearnersFile() {
        var out = inWorkspace("solution", "3b").out();

        assertContains(out, "//MAIN Stage3b", "class Stage3b extends Node");
        assertFalse(out.contains("tag::"), out);
        assertTrue(ada.progress().of("3b").solutionSeen());
        assertEquals(Status.NOT_STARTED, ada.status(exercise("3b")));
    }

    @Test
    void readingTheSolutionAfterAPassIsNotRecorded() throws IOException {
        Workspaces.solve(ada, "1");
        Workspaces.recordPass(ada, "1");

        assertContains(inWorkspace("solution", "1").out(), "extends Node");
        assertFalse(ada.progress().of("1").solutionSeen());
    }

    @Test
    void theHintForABugsAnomalyWaitsForTheLastHint() {
        ada.recordFailure(exercise("1-bug"), Optional.of("mismatch"));

        var second = inWorkspace("hint", "1-bug", "-n", "2").out();
        assertFalse(second.contains("failed with mismatch"), second);
        assertContains(inWorkspace("hint", "1-bug").out(), "Hint 3 of 3", "failed with mismatch");
    }

    @Test
    void watchListsTheExercisesForAnIncompleteId() {
        var result = Check.run("watch", "9");

        assertEquals(ExitCodes.NO_INPUT, result.exit());
        assertContains(result.err(), "there is no exercise \"9\"", "9a, 9b, 9c");
    }

    @Test
    void aTypoGetsASuggestion() {
        var result = inWorkspace("hint", "3cbug");

        assertEquals(ExitCodes.USAGE, result.exit());
        assertContains(result.err(), "there is no exercise \"3cbug\". Did you mean 3c-bug?");
    }

    @Test
    void progressListsOneLearnersExercises() throws IOException {
        Workspaces.solve(ada, "1");
        Workspaces.recordPass(ada, "1");
        ada.revealHint(exercise("1"));
        ada.select(exercise("2"));

        var out = Check.run("progress", ada.name()).out().replaceAll(" +", " ");

        assertContains(out, " 1 Echo passed 1 hint\n", "> 2 Unique IDs not started\n", "\n1 of ");
    }

    @Test
    void progressReadsWhatWatchSavedForAProgram() throws IOException {
        Path project = projectInAnotherLanguage();
        var before = Workspaces.snapshot(temp);

        for (Path folder : List.of(project, project.resolve(".gossip-glomers"))) {
            var out = Check.run("progress", folder.toString()).out().replaceAll(" +", " ");
            assertContains(out, "1 Echo passed", " started last anomaly: duplicated", "2 of ");
            assertFalse(out.contains("-bug"), out);
        }
        var verified = Check.run("progress", "--verify", "--no-sandbox", project.toString())
                .out();
        assertContains(verified, "2 of ", "not verified");
        assertEquals(before, Workspaces.snapshot(temp));
    }

    @Test
    void classTableKeepsAProgramsVerdictsInTheirColumns() throws IOException {
        Path project = projectInAnotherLanguage();

        List<String> lines =
                Check.run("progress", ada.name(), project.toString()).lines();

        String header = lines.getFirst();
        String row = lines.get(3);
        assertTrue(row.startsWith(project + " "), row);
        assertEquals('+', row.charAt(header.indexOf("3a")), row);
        assertEquals(' ', row.charAt(lines.get(1).indexOf("bug")), row);
    }

    private Path projectInAnotherLanguage() throws IOException {
        Path project = temp.resolve("go project");
        Files.createDirectories(project.resolve(".gossip-glomers"));
        var workspace = Workspace.openInAnyLanguage(project, CATALOG);
        workspace.recordPass(exercise("1"), new Pass("", Map.of()));
        workspace.recordFailure(exercise("2"), Optional.of("duplicated"));
        workspace.recordPass(exercise("3a"), new Pass("", Map.of()));
        return project;
    }

    @Test
    void progressOfAClassShowsEveryReadableFolderAndChangesNone() throws IOException {
        Workspaces.solve(ada, "1");
        Workspaces.recordPass(ada, "1");
        var damaged = Workspaces.withStarters(temp.resolve("damaged"), "1");
        Files.writeString(damaged.folder().resolve("progress.json"), "{");
        var newer = Workspaces.withStarters(temp.resolve("newer"), "1");
        Files.writeString(newer.folder().resolve("progress.json"), "{\"version\": 2}");
        var absent = temp.resolve("absent").toString();
        var before = Workspaces.snapshot(temp);

        var table = Check.run("progress", absent, newer.name(), damaged.name(), ada.name());
        var json = Check.run("progress", "--json", absent, newer.name(), damaged.name(), ada.name());

        assertEquals(ExitCodes.NO_INPUT, table.exit());
        assertContains(
                table.out().replaceAll(" +", " "),
                "ada 1/" + CATALOG.ids().size() + " 0 + ? . ",
                "there is no folder",
                "has format version 2",
                "progress.json is damaged");
        var workspaces = Json.MAPPER.readTree(json.out()).get("workspaces");
        assertContains(workspaces.get(0).get("error").asString(), "there is no folder");
        assertEquals(1, workspaces.get(3).get("passed").asInt());
        assertEquals(
                Json.MAPPER.readTree("""
                    {"id": "1", "title": "Echo", "status": "passed", "recorded_as_passed": true, "hints_shown": 0,
                     "solution_seen": false, "anomaly": null, "reason": null, "figures": {"wait_ms": 1.5},
                     "max_points": 1, "passed_other_terms": false, "replay": null, "same_as": null, "points": 1}
                    """), workspaces.get(3).get("exercises").get(0));
        assertEquals(before, Workspaces.snapshot(temp));
    }

    @Test
    void learnersTextCannotControlTheTerminal() throws IOException {
        var colourful = Workspaces.withStarters(temp.resolve("a\u001b[31m\nb"), "1");
        colourful.recordFailure(exercise("1"), Optional.of("\u001b[2J"));

        var outputs = List.of(
                Check.run("progress", colourful.name()),
                Check.run("progress", colourful.name(), ada.name()),
                Check.run("progress", colourful.name() + "-absent"),
                Check.run("hint", "--workspace", colourful.name() + "-absent"),
                Check.run("task", "--workspace", colourful.name()));

        for (var output : outputs) {
            var text = output.out() + output.err();
            assertFalse(text.contains("\u001b"), text);
            assertContains(text, "\\u001b");
        }
    }

    @Test
    @FullRun
    void verifyJudgesTheFilesAndSurvivesNodesThatLoopOrExit() throws IOException {
        Workspaces.solve(ada, "1");
        var folders = List.of(
                claimingAPass("loops", "while (true) {}"),
                claimingAPass("exits", "System.exit(0); return null;"),
                claimingAPass("wrong", "return new EchoOk(\"hello\");"),
                claimingAPass("broken", "return"),
                ada.name());
        var before = Workspaces.snapshot(temp);
        var arguments = new ArrayList<>(Sandboxes.verify());
        arguments.add("--json");
        arguments.addAll(folders);

        var result = Check.run(arguments.toArray(String[]::new));

        assertEquals(ExitCodes.PASS, result.exit(), result::toString);
        List<JsonNode> echoes = Json.MAPPER
                .readTree(result.out())
                .get("workspaces")
                .valueStream()
                .map(workspace -> workspace.get("exercises").get(0))
                .toList();
        assertEquals(
                List.of("failed", "failed", "failed", "failed", "passed"),
                echoes.stream().map(echo -> echo.get("status").asString()).toList());
        assertContains(echoes.get(0).get("reason").asString(), "loop");
        assertContains(echoes.get(1).get("reason").asString(), "exit");
        assertEquals("mismatch", echoes.get(2).get("anomaly").asString());
        assertContains(echoes.get(3).get("reason").asString(), "Stage1.java:");
        assertEquals(before, Workspaces.snapshot(temp));
    }

    @Test
    @Tag("long")
    void verifyDoesNotBelieveARecordedPass() throws IOException {
        String workspace = claimingAPass("wrong", "return new EchoOk(\"hello\");");

        Check.run(Sandboxes.verify(), "--json", workspace).exitsWith(ExitCodes.PASS, "\"mismatch\"");
    }

    private String claimingAPass(String name, String handler) throws IOException {
        var workspace = Workspaces.withStarters(temp.resolve(name));
        Workspaces.write(workspace, "1", EchoNodes.doing("if (true) { " + handler + " }"));
        Workspaces.recordPass(workspace, "1");
        return workspace.name();
    }

    private Check inWorkspace(String... arguments) {
        return Check.run(List.of(arguments), "--workspace", ada.name());
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElseThrow();
    }
}
