package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import score.plot.PictureStyle;
import site.BrokenBook;
import site.Course;
import site.Pictures;

/** Plots show what was measured. */
class PlotTest {

    @Test
    void comparingAVariantWithoutAScoreIsAnError(@TempDir Path folder) throws IOException {
        var root = SmallBook.in(folder, ":ladder-main: answer typo\n:step-typo: Batch");
        SmallBook.addScores(root);
        var chapter = BookTest.chapters().getFirst();
        var broken = assertThrows(BrokenBook.class, () -> new Pictures(root).drawn(chapter));
        assertTrue(broken.getMessage().contains("a table lists typo, which has no score"), broken::getMessage);
    }

    static List<Course.Entry> pages() {
        return Course.written(Path.of(""));
    }

    /** The histories of the lattice are judged by the checker's own tests; here the picture is that of its table. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void aPictureIsThatOfItsData(Course.Entry page) throws IOException {
        for (var drawn : new Pictures(Path.of("")).drawn(page).entrySet())
            assertEquals(
                    drawn.getValue().strip(),
                    Files.readString(drawn.getKey())
                            .replaceFirst("(?s)<style>.*</style>\n", "")
                            .strip(),
                    "run ./jbang book --redraw");
    }

    @Test
    void everyPictureHasTheStyleOfTheTheme() throws IOException {
        var style = PictureStyle.read(Path.of("")).css();
        assertTrue(style.contains("--paper:"), "the style lacks the palette");
        try (var files = Files.walk(Path.of("docs"))) {
            for (var picture :
                    files.filter(file -> file.toString().endsWith(".svg")).toList())
                assertTrue(Files.readString(picture).contains(style), picture + ": run ./jbang book --redraw");
        }
    }
}
