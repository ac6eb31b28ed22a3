package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The links that lead a reader of the repository through {@code challenges}. On the site, {@link Template} does that. */
record Navigation(Path root) {
    private static final String TO_INDEX = "link:README.adoc[All stages]";
    private static final String SEPARATOR = " · ";

    /** Returns the table of all stages. */
    String index() throws IOException {
        var table = new StringBuilder("""
            [%autowidth,options="header"]
            |===
            |Stage |Chapter |Idea |Headline figure |Solution |Exercise

            """);
        for (Course.Entry chapter : chapters()) {
            List<String> cells = List.of(
                    chapter.name(),
                    "xref:%s.adoc[%s]".formatted(chapter.name(), Course.fullTitle(chapter)),
                    chapter.teaches(),
                    headline(chapter),
                    "link:%s.java[]".formatted(chapter.name()),
                    starter(chapter)
                            .map("link:exercises/%s[starter]"::formatted)
                            .orElse("none"));
            table.append('|').append(String.join(" |", cells)).append('\n');
        }
        return table + "|===\n";
    }

    /** Returns the solution's figure from the first column of the chapter's table. */
    private String headline(Course.Entry chapter) throws IOException {
        String text = Page.read(root, chapter.source()).text();
        if (!chapter.isSimulated()) {
            String percent = String.join("", StageScores.wordsOf("throughput-percent", text));
            return "throughput: " + percent + "% of Kafka's, both with fsync";
        }
        return new FigureTable(root, StageScores.compared(root, chapter.name(), text), text).headline();
    }

    /** Returns the line below a chapter's title. */
    String links(Course.Entry chapter, String text) throws IOException {
        var links = new ArrayList<String>();
        links.add("Solution: link:%s.java[]".formatted(chapter.name()));
        starter(chapter).map("link:exercises/%s[Exercise]"::formatted).ifPresent(links::add);
        links.add(TO_INDEX);
        var extras = new ArrayList<String>();
        if (text.contains("\n[.puzzle")) {
            extras.add("a puzzle");
        }
        if (text.contains("\n[.scenario")) {
            extras.add("animated runs");
        }
        if (!extras.isEmpty()) {
            links.add("`./jbang book --open` adds " + String.join(" and ", extras));
        }
        return String.join(SEPARATOR, links) + "\n";
    }

    /** Returns the last lines of a chapter. */
    String next(Course.Entry chapter) {
        List<Course.Entry> chapters = chapters();
        String link = chapters.stream()
                .skip(chapters.indexOf(chapter) + 1)
                .findFirst()
                .map(next -> "xref:%1$s.adoc[Stage %1$s, %2$s]".formatted(next.name(), Course.fullTitle(next)))
                .orElse("xref:../docs/index.adoc#further-reading[Further reading]");
        return "'''\n\nNext: " + link + SEPARATOR + TO_INDEX + "\n";
    }

    private List<Course.Entry> chapters() {
        return Course.written(root).stream().filter(Course.Entry::isChapter).toList();
    }

    private Optional<String> starter(Course.Entry chapter) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("challenges/exercises"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(chapter.name() + "-(?!bug).*\\.java"))
                    .sorted()
                    .findFirst();
        }
    }
}
