package book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import site.BrokenBook;
import site.Site;
import testing.FullRun;

/** Builds the deck of a plan with one step. */
@FullRun
class SlideDeckTest extends WithPress {
    private static final Path EXERCISES = Path.of("challenges/exercises");
    private static final String PLAN = """
        [[morning]]
        == A morning

        [.goals]
        * Echo a payload.

        [.plan,cols="1,1,1,1",options="header"]
        |===
        |Start |Ask |Show |Do

        |0:00 |[.context]#A _client_ asks.# Who replies? |<<judge,The judge>> [.context]#A _seed_ repeats.# |Try it (5 minutes)
        | 3+|A note.
        |===

        [.summary]
        * A node replies.

        [[judge]]
        === A demonstration

        It fails.

        [source,console]
        ----
        1.java fails
          Why: n0 replied hello.
          Advice: Reply with the payload.
          Replay: check 1
        ----
        """;

    private Elements slidesOf(String plan) throws IOException {
        Path root = SmallBook.in(folder, plan);
        Files.createDirectories(root.resolve(EXERCISES));
        for (String file : List.of("exercises.toml", "anomalies.toml")) {
            Files.copy(EXERCISES.resolve(file), root.resolve(EXERCISES).resolve(file));
        }
        byte[] deck = new Site(root, press).build().get("slides-morning.html");
        return Jsoup.parse(new String(deck, UTF_8)).select(".slide");
    }

    @Test
    void aDeckHasGoalsOutputMinutesAndASummary() throws IOException {
        assertEquals(
                List.of(
                        "A morning Echo a payload.",
                        "A client asks. Who replies?",
                        "The judge A seed repeats. It fails. 1.java fails Why: n0 replied hello.",
                        "5 minutes Try it",
                        "Summary A node replies."),
                slidesOf(PLAN).stream()
                        .map(slide -> slide.text().replaceAll("\\s+", " "))
                        .toList());
    }

    @Test
    void eachNoteIsOnOneSlide() throws IOException {
        Elements slides =
                slidesOf(PLAN.replace("A note.", "The node. [.on-show]#Point at n0.# [.on-do]#Walk around.#"));

        assertEquals(
                List.of("", "The node.", "Point at n0.", "Walk around.", ""),
                slides.stream().map(slide -> slide.nextElementSibling().text()).toList());
    }

    @Test
    void aBugToFindComesWithItsTask() throws IOException {
        Elements slides = slidesOf(PLAN.replace("Try it", "`./jbang watch 4-bug`"));

        assertContains(slides.select(".task").text(), "Fix the node without using a store.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        \\[.goals]          ; add a list with the role [.goals]
        \\[.summary]        ; add a list with the role [.summary]
        \\(5 minutes\\)     ; end the exercise at 0:00 with its duration
        (?s)\\[source.*---- ; give the demonstration "A demonstration" a paragraph and its output
        """)
    void anIncompletePlanIsRefused(String missing, String message) {
        BrokenBook broken = assertThrows(BrokenBook.class, () -> slidesOf(PLAN.replaceAll(missing, "")));
        assertContains(broken.problems().toString(), message);
    }
}
