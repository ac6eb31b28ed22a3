package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import text.MarkupTable;

/** The links that lead a reader of the repository through the course. On the site, {@link Template} does that. */
record Navigation(Path root) {
    private static final Path INDEX = Path.of("challenges/README.adoc");
    private static final String SEPARATOR = " · ";

    /** Returns the table of all stages, with the concept pages between them. */
    String index() throws IOException {
        var rows = new ArrayList<List<String>>();
        for (Course.Entry lesson : lessons()) {
            rows.add(cells(lesson));
        }
        List<String> header = List.of("Stage", "Chapter", "Idea", "Headline figure", "Solution", "Exercise");
        return new MarkupTable(header, rows).asciiDoc("%autowidth");
    }

    private List<String> cells(Course.Entry lesson) throws IOException {
        String link = "xref:%s[%s]".formatted(address(INDEX, lesson.source()), Course.fullTitle(lesson));
        if (!lesson.isChapter()) {
            String kind = lesson.stage().isPresent() ? "Further: " : "Background: ";
            return List.of("", kind + link, lesson.teaches(), "", "", "");
        }
        return List.of(
                lesson.name(),
                link,
                lesson.teaches(),
                headline(lesson),
                "link:%s.java[]".formatted(lesson.name()),
                starter(lesson).map("link:exercises/%s[starter]"::formatted).orElse("none"));
    }

    /** Returns the solution's figure from the first column of the chapter's table. */
    private String headline(Course.Entry chapter) throws IOException {
        String text = Page.read(root, chapter.source()).text();
        if (!chapter.isSimulated()) {
            String percent = String.join("", StageScores.wordsOf("throughput-percent", text));
            return "throughput: " + percent + "% of Kafka's, both with fsync";
        }
        StageScores measured = StageScores.of(root, chapter.name());
        FigureColumn first = FigureColumn.of(measured, text).getFirst();
        boolean hasPartitions =
                first.figure().isPresent() && measured.arguments().contains("--nemesis partition");
        String condition = hasPartitions ? ", with partitions" : "";
        return first.heading() + condition + ": " + first.cell(measured.named(Score.ANSWER));
    }

    /** Returns the line below a chapter's title. */
    String links(Course.Entry chapter, String text) throws IOException {
        var links = new ArrayList<String>();
        links.add("Solution: link:%s.java[]".formatted(chapter.name()));
        starter(chapter).map("link:exercises/%s[Exercise]"::formatted).ifPresent(links::add);
        links.add(linkToIndex(chapter));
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

    /** Returns the last lines of a chapter or a concept page. */
    String next(Course.Entry lesson) {
        List<Course.Entry> lessons = lessons();
        String link = lessons.stream()
                .skip(lessons.indexOf(lesson) + 1)
                .findFirst()
                .map(next -> "xref:%s[%s]".formatted(address(lesson.source(), next.source()), label(next)))
                .orElse("xref:../docs/index.adoc#further-reading[Further reading]");
        return "'''\n\nNext: " + link + SEPARATOR + linkToIndex(lesson) + "\n";
    }

    private static String label(Course.Entry lesson) {
        return lesson.isChapter() ? "Stage " + lesson.name() + ", " + Course.fullTitle(lesson) : lesson.title();
    }

    private static String linkToIndex(Course.Entry lesson) {
        return "link:%s[All stages]".formatted(address(lesson.source(), INDEX));
    }

    private static String address(Path page, Path target) {
        return page.getParent().relativize(target).toString().replace('\\', '/');
    }

    private List<Course.Entry> lessons() {
        return Course.written(root).stream().filter(Course.Entry::isLesson).toList();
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
