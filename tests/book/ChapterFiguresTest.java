package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import site.Ladder;

/** The plots and the tables of faults have the right designs. Other tests check that they are up to date. */
class ChapterFiguresTest {
    @Test
    void aPlotOfALadderHasItsDesignsAndStepsByTheChaptersNames() throws IOException {
        Ladder ladder = Ladder.in("3d", chapter("3d")).getFirst();
        Document svg = plot("3d-steps-" + ladder.name());

        assertEquals(ladder.designs().size(), svg.select(".named .dot").size());
        assertEquals(ladder.steps().size(), svg.select(".step").size());
        List<String> names = svg.select(".named").eachText();
        assertTrue(names.contains("star") && !names.contains("flat-tree"), names::toString);
    }

    @Test
    void aComparisonSaysWhatBreaksEachDesign() throws IOException {
        String chapter = chapter("4");
        int begin = chapter.indexOf("// book:begin ../docs/measured/score/4.json");
        String table = chapter.substring(begin, chapter.indexOf("// book:end", begin));

        assertTrue(table.lines().anyMatch(row -> row.matches(".*4-in-memory.*\\|a node crashes")), table);
        assertTrue(table.lines().anyMatch(row -> row.matches(".*4-lin-kv.*\\|a message arrives twice")), table);
    }

    private static String chapter(String stage) throws IOException {
        return Files.readString(Path.of("challenges", stage + ".adoc"));
    }

    private static Document plot(String name) throws IOException {
        return Jsoup.parse(Files.readString(Path.of("docs/measured/stages", name + ".svg")), Parser.xmlParser());
    }
}
