package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import site.Page;

/** The site builder's package comment lists every attribute with which a page instructs the book. */
class AttributesTest {
    private static final Path MANUAL = Path.of("docs/site/package-info.java");
    private static final Pattern LISTED = Pattern.compile("\\{@code :([\\w-]+):}");
    private static final Pattern DEFINITION = Pattern.compile("(?m)^:([\\w-]+):(.*)$");
    private static final Pattern GENERATED = Pattern.compile("(?ms)^// book:begin.*?^// book:end");
    private static final Set<String> OF_ASCIIDOC = Set.of("leveloffset");
    private static final int MIN_PAGES_PER_FAMILY = 3;

    private record Use(String attribute, Path page) {}

    /** Returns a regular expression for each entry. A word in capitals stands for any name. */
    private static List<String> listed() throws IOException {
        return LISTED.matcher(Files.readString(MANUAL))
                .results()
                .map(entry -> entry.group(1).replaceAll("[A-Z]+", ".+"))
                .toList();
    }

    /** Leaves out what the book has generated, and the plain values that a page only quotes. */
    private static List<Use> uses() throws IOException {
        var uses = new ArrayList<Use>();
        for (Path page : Page.all(Path.of(""))) {
            String text = GENERATED.matcher(Files.readString(page)).replaceAll("");
            for (MatchResult definition : DEFINITION.matcher(text).results().toList()) {
                String name = definition.group(1);
                boolean isPlain =
                        text.contains("{" + name + "}") && !definition.group(2).startsWith(" ./jbang ");
                if (!isPlain && !OF_ASCIIDOC.contains(name)) {
                    uses.add(new Use(name, page));
                }
            }
        }
        assertFalse(uses.isEmpty());
        return uses;
    }

    @Test
    void everyAttributeOfAPageIsListed() throws IOException {
        List<String> listed = listed();
        List<Use> unlisted = uses().stream()
                .filter(use -> listed.stream().noneMatch(use.attribute()::matches))
                .toList();
        assertEquals(List.of(), unlisted, "correct these, or explain them in " + MANUAL);
    }

    @Test
    void everyListedFamilyServesSeveralPages() throws IOException {
        List<Use> uses = uses();
        for (String entry : listed()) {
            List<Path> pages = uses.stream()
                    .filter(use -> family(use.attribute()).equals(family(entry)))
                    .map(Use::page)
                    .distinct()
                    .toList();
            assertTrue(
                    pages.size() >= MIN_PAGES_PER_FAMILY,
                    "only " + pages + " use :" + family(entry) + ":, so merge it into another family, or delete it");
        }
    }

    private static String family(String attribute) {
        return attribute.replaceFirst("-.*", "");
    }
}
