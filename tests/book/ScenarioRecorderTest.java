package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import node.Node;
import org.junit.jupiter.api.Test;
import scenarios.BrokenScenario;
import scenarios.Narration;
import scenarios.Recorder;
import scenarios.Recording;
import scenarios.Scenario;
import scenarios.Scenarios;
import sim.Cluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A scenario is recorded only if its captions are true. Building the book records those of the chapters. */
class ScenarioRecorderTest {
    private record Scripted(BiConsumer<Cluster<Node>, Narration> script) implements Scenario {
        @Override
        public Setup setup() {
            return new Setup("challenges/variants/1-text.java", "challenges/1.java", 1, Duration.ZERO, List.of());
        }

        @Override
        public void play(Cluster<Node> cluster, Narration narration) {
            narration.assume(cluster.engine().randomness().seed() >= 3, "the seed is 3 or more");
            narration.step("Count.");
            script.accept(cluster, narration);
        }
    }

    private static Recording record(BiConsumer<Cluster<Node>, Narration> script) throws BrokenScenario {
        return new Recorder(Path.of(""), new Scripted(script)).record(1);
    }

    private static void assertBroken(String problem, BiConsumer<Cluster<Node>, Narration> script) {
        String message =
                assertThrows(BrokenScenario.class, () -> record(script)).getMessage();
        assertTrue(message.endsWith(problem), message);
    }

    @Test
    void eachRunHasItsOwnCaptionsAndTheFirstSuitableSeed() throws BrokenScenario {
        Recording recording = record((_, narration) ->
                narration.observe(1).both(1, "One.").firstAttempt(1, "Bad.").solution(1, "Good."));

        assertEquals(3, recording.seed());
        assertEquals(
                List.of("One. Bad.", "One. Good."),
                recording.runs().stream()
                        .map(run -> run.steps().getFirst().outcome())
                        .toList());
    }

    @Test
    void aFalseCaptionFailsWithoutTryingAnotherSeed() {
        assertBroken(
                "challenges/1.java and seed 3, the caption \"Two.\" expects 2, but the run has 1",
                (_, narration) -> narration.observe(1).firstAttempt(1, "One.").solution(2, "Two."));
    }

    @Test
    void aStepMustAssertAnOutcomeForBothDesigns() {
        assertBroken(
                "1-text.java and seed 3, the step \"Count.\" asserts no outcome",
                (_, narration) -> narration.observe(1).solution(1, "One."));
    }

    @Test
    void aCaptionMustDescribeTheStateInWhichItsStepEnds() {
        assertBroken("the step \"Count.\" runs on after it has observed an outcome", (cluster, narration) -> {
            narration.observe(cluster.isRunning("n0")).both(true, "n0 is up.");
            cluster.crash("n0");
        });
    }

    @Test
    void aQuestionMustBeAboutTheRun() {
        assertBroken(
                "the question \"Is it sure to be one?\" must begin with \"Will\"",
                (_, narration) -> narration.observe(1).ask("Is it sure to be one?", count -> count == 1));
    }

    @Test
    void aLabelShowsWhenItIsSetAlthoughNothingElseHappens() throws BrokenScenario {
        Recording.Run run = record((cluster, narration) -> {
                    cluster.runFor(Duration.ofSeconds(1));
                    cluster.label("n0", "zone", "west");
                    narration.observe(1).both(1, "n0 is in the west.");
                    narration.step("Crash.");
                    cluster.runFor(Duration.ofSeconds(1));
                    cluster.crash("n0");
                    narration.observe(1).both(1, "n0 is down.");
                })
                .runs()
                .getFirst();

        JsonNode data = JsonMapper.shared().readTree(run.data());
        JsonNode event = data.get("events").get(data.at("/labels/0/0").asInt());
        assertEquals(run.steps().getFirst().until(), event.get(1).asLong(), 1);
    }

    @Test
    void aFailureThatNoSeedShowsEndsTheSearch() {
        assertBroken(
                "none of 200 seeds suits the assumption \"Two.\"",
                (_, narration) -> narration.observe(1).unluckyFirstAttempt(2, "Two."));
    }

    @Test
    void eachScenarioFollowsItsChaptersFirstAttempt() throws IOException {
        for (Scenario scenario : Scenarios.ALL) {
            String file = "docs/scenarios/" + scenario.getClass().getSimpleName() + ".java";
            Path chapter = pageThatShows(file, scenario);
            String text = Files.readString(chapter);
            int begin = Math.max(0, text.indexOf("== A first attempt"));
            int end = Math.max(text.indexOf("== The idea"), text.indexOf("[[the-idea]]"));
            String attempt =
                    Path.of(scenario.setup().firstAttempt()).getFileName().toString();
            assertTrue(text.indexOf(file) > end, chapter + " must show " + file + " after its idea");
            String before = text.substring(begin, text.indexOf(file));
            assertTrue(before.contains(attempt), chapter + " does not introduce " + attempt);
        }
    }

    /** A stage's chapter can have several pages. */
    private static Path pageThatShows(String file, Scenario scenario) throws IOException {
        String stage =
                Path.of(scenario.setup().solution()).getFileName().toString().replaceFirst("[-.].*", "");
        try (var pages = Files.newDirectoryStream(Path.of("challenges"), stage + "{,-*}.adoc")) {
            for (Path page : pages) {
                if (Files.readString(page).contains(file)) {
                    return page;
                }
            }
        }
        throw new AssertionError("no page of stage " + stage + " shows " + file);
    }
}
