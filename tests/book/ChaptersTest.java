package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.run.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import site.Course;
import site.Page;
import site.StageScores;

/** Every chapter has the same structure, so a reader who knows one can find their way around the others. */
class ChaptersTest {
    private static final List<String> SECTIONS =
            List.of("The task", "A first attempt", "The idea", "The code", "Trade-offs", "Going further");
    private static final Pattern NEEDS_THE_BOOK = Pattern.compile("\\{[a-z\\d][\\w-]*}|^(include|image)::|^// book:");
    private static final Pattern FOLDED_ANSWER =
            Pattern.compile("\n\\+\n\\.Answer\n\\[%collapsible]\n====\n\\S.*\n====\n", Pattern.DOTALL);
    private static final int MAX_ROWS = 8;
    private static final int MAX_LABEL_LENGTH = 60;

    static List<Course.Entry> chapters() {
        return BookTest.chapters();
    }

    static List<Course.Entry> chaptersWithQuestions() {
        return Course.written(Path.of("")).stream()
                .filter(Course.Entry::isChapter)
                .toList();
    }

    private static List<String> sections(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("== "))
                .map(line -> line.substring("== ".length()))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    void hasTheStandardSections(Course.Entry chapter) throws IOException {
        assertEquals(SECTIONS, sections(Files.readAllLines(chapter.source())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chaptersWithQuestions")
    void namesTheLearnersFilesAsFromTheCoursesFolder(Course.Entry chapter) throws IOException {
        List<String> fromWorkspace = Files.readAllLines(chapter.source()).stream()
                .filter(line -> line.matches(".*\\./jbang [^`]*[ ,](src|versions)/.*"))
                .toList();
        assertEquals(List.of(), fromWorkspace, "begin these paths with workshop/");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    void tagsItsTaskAndMarksWhereTheSolutionBegins(Course.Entry chapter) throws IOException {
        List<String> lines = Files.readAllLines(chapter.source());
        int begin = lines.indexOf("// tag::task[]");
        int end = lines.indexOf("// end::task[]");
        assertTrue(0 <= begin && begin < end, "wrap the task in // tag::task[] and // end::task[]");
        List<String> task = lines.subList(begin + 1, end);
        assertEquals(List.of("The task"), sections(task));
        for (String line : task) {
            assertFalse(NEEDS_THE_BOOK.matcher(line).find(), "the task must be readable on its own: " + line);
        }
        List<String> rest =
                lines.stream().skip(end + 1).dropWhile(String::isBlank).toList();
        assertEquals("[.solution-begins]", rest.getFirst(), "a notice must follow the task");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    void comparesFewVariantsWithShortLabels(Course.Entry chapter) throws IOException {
        List<String> compared = StageScores.comparedIn(Files.readString(chapter.source()));
        assertTrue(1 + compared.size() <= MAX_ROWS, "with the solution, :compare: gives more than eight rows");
        for (String name : compared) {
            if (Stage.find(name).isPresent()) {
                continue;
            }
            Path variant = Path.of("challenges/variants", chapter.name() + "-" + name + ".java");
            assertTrue(Files.exists(variant), ":compare: lists " + name + ", which is not a variant of this stage");
            String label = Files.readString(variant)
                    .split("// idea: ")[1]
                    .lines()
                    .findFirst()
                    .orElseThrow();
            assertTrue(label.length() <= MAX_LABEL_LENGTH, "shorten the idea: line of " + name + ": " + label);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chapters")
    void showsItsTableWithALinkToTheFullScores(Course.Entry chapter) throws IOException {
        String text = Files.readString(chapter.source());
        if (StageScores.comparedIn(text).isEmpty()) {
            boolean hasLadder = text.contains(":ladder-main:");
            assertContains(
                    hasLadder ? part(chapter, "ladder main") : text, "scores.adoc#stage-" + chapter.name() + "[");
            return;
        }
        String table = part(chapter, "../docs/measured/score/" + chapter.name() + ".json");
        assertTrue(table.contains("scores.adoc#stage-" + chapter.name() + "["), table);
        long rows = table.lines().filter(line -> line.contains(".java[])")).count();
        assertEquals(1 + StageScores.comparedIn(text).size(), rows, "run ./jbang book --redraw");
        assertFalse(table.contains("|pass ("), "a design with a known bug must be called wrong: " + table);
    }

    private static String part(Course.Entry chapter, String source) throws IOException {
        return Page.read(Path.of(""), chapter.source())
                .marked()
                .part(source)
                .orElseThrow(() -> new AssertionError("add the part // book:begin " + source))
                .content();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chaptersWithQuestions")
    void linksToItsSolutionAndOnwards(Course.Entry chapter) throws IOException {
        assertContains(part(chapter, "chapter links"), "link:" + chapter.name() + ".java[");
        assertContains(part(chapter, "next chapter"), "Next: xref:");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "3b, networks-and-faults, 3c",
        "3e, consistency-models, 4",
        "5c-owners, time-and-clocks, 5c-watermark",
        "5c-watermark, load, 5c-choosing"
    })
    void aConceptPageComesBeforeTheChapterThatNeedsIt(String previous, String concept, String next) throws IOException {
        String link = "xref:../docs/" + concept + ".adoc[";
        assertContains(Files.readString(Path.of("challenges/README.adoc")), link);
        assertContains(Files.readString(Path.of("challenges", previous + ".adoc")), "Next: " + link);
        assertContains(
                Files.readString(Path.of("docs", concept + ".adoc")), "Next: xref:../challenges/" + next + ".adoc[");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chaptersWithQuestions")
    void everyQuestionHasAFoldedAnswer(Course.Entry chapter) throws IOException {
        String[] parts = Files.readString(chapter.source()).split("\n=== Questions\n+");
        assertEquals(2, parts.length, "end the chapter with === Questions");
        for (String question : parts[1].split("(?m)^(?=\\. )")) {
            assertTrue(FOLDED_ANSWER.matcher(question).find(), "attach an .Answer with [%collapsible] to " + question);
        }
    }
}
