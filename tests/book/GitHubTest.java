package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import site.Page;
import site.Press;

/** Every AsciiDoc file is whole as GitHub renders it: in secure mode, which reads no other file. */
class GitHubTest extends WithPress {
    private static final Map<String, String> ATTRIBUTES =
            Map.of("env", "github", "env-github", "", "outfilesuffix", ".adoc", "attribute-missing", "warn");

    private static final Map<String, String> HOLES_BY_SELECTOR = Map.of(
            "a.include, pre:contains(role=include)", "unresolved include",
            "table:not(:has(td))", "empty table",
            ".puzzle, .scenario, .levels", "text for the site outside ifdef::site[]",
            ":matchesOwn(// (book|test):end \\w{8})", "visible marker");

    @Test
    @Tag("long")
    void everyPageIsWhole() throws IOException {
        var pages = new ArrayList<>(List.of(Path.of("README.adoc"), Path.of("CHANGELOG.adoc")));
        for (String top : List.of(".github", "challenges", "docs", "shared", "tests")) {
            try (Stream<Path> files = Files.walk(Path.of(top))) {
                files.filter(file -> file.toString().endsWith(".adoc")).forEach(pages::add);
            }
        }
        assertTrue(pages.containsAll(Page.all(ROOT)));
        assertEquals("", String.join("\n", problems(ROOT, pages)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        include::1.java[]                 ; unresolved include
        ----~include::1.java[tag=a]~----  ; unresolved include
        |===~|===                         ; empty table
        [.puzzle]~Play it.                ; text for the site
        link:gone.java[]                  ; dead link to gone.java
        link:1.java#L99[]                 ; dead link to 1.java#L99
        image::gone.svg[]                 ; dead link to gone.svg
        <<gone>>                          ; dead link to #gone
        xref:../docs/index.adoc#gone[]    ; dead link to ../docs/index.adoc#gone
        {answer-servers}                  ; missing attribute
        """)
    void aHoleIsFound(String lines, String problem) throws IOException {
        Path root = SmallBook.in(folder, lines.replace('~', '\n'));
        assertContains(problems(root, Page.all(root)).toString(), problem);
    }

    private List<String> problems(Path root, List<Path> pages) throws IOException {
        var sheets = new TreeMap<Path, Press.Sheet>();
        for (Path page : pages) {
            sheets.put(page, press.printConfined(root, page, Files.readString(root.resolve(page)), ATTRIBUTES));
        }
        var problems = new ArrayList<String>();
        for (Path page : pages) {
            Press.Sheet sheet = sheets.get(page);
            problems.addAll(sheet.problems());
            HOLES_BY_SELECTOR.forEach((selector, hole) -> sheet.body()
                    .select(selector)
                    .forEach(found -> problems.add(page + ": " + hole + ": " + found.text())));
            for (Element link : sheet.body().select("a[href], img[src]")) {
                String target = link.attr(link.nameIs("a") ? "href" : "src");
                if (!target.matches("[a-z]+:.*") && !exists(root, page, URI.create(target), sheets)) {
                    problems.add(page + ": dead link to " + target);
                }
            }
        }
        return problems;
    }

    private static boolean exists(Path root, Path page, URI target, Map<Path, Press.Sheet> sheets) throws IOException {
        Path file = target.getPath().isEmpty()
                ? page
                : page.resolveSibling(target.getPath()).normalize();
        String anchor = target.getFragment();
        if (file.isAbsolute() || Files.notExists(root.resolve(file))) {
            return false;
        }
        if (anchor == null) {
            return true;
        }
        if (sheets.containsKey(file)) {
            return sheets.get(file).body().getElementById(anchor) != null;
        }
        return anchor.matches("L\\d+")
                && Integer.parseInt(anchor.substring(1))
                        <= Files.readAllLines(root.resolve(file)).size();
    }
}
