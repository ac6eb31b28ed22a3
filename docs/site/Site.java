package site;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import score.plot.PictureStyle;

/** All pages of the book, with their links checked. */
public final class Site implements Publication {
    private static final List<String> THEME =
            List.of("book.css", "book.js", "knob.js", "questions.js", "search.js", "slides.js", "slides.css");

    /** Folders that may have pictures and stories. */
    private static final List<String> MATERIAL = List.of("challenges", "docs");

    /** So much may the time of a file lag behind the clock. */
    private static final Duration TICK = Duration.ofMillis(20);

    private final Path root;
    private final Press press;
    private final List<String> downloads;
    private final Map<Path, Made<Press.Sheet>> sheets = new HashMap<>();
    private final Map<Path, Made<byte[]>> sourcePages = new HashMap<>();
    private List<Course.Entry> written = List.of();

    /** @param stamps of all that it was made of */
    private record Made<T>(T thing, List<Object> stamps) {}

    /**
     * @param root the clone's top folder
     * @param press prints the pages, one by one
     */
    public Site(Path root, Press press) {
        this(root, press, List.of());
    }

    /** @param downloads the files beside the site. If there are any, pages have the attribute {@code downloads}. */
    public Site(Path root, Press press, List<String> downloads) {
        this.downloads = downloads;
        this.root = root;
        this.press = press;
    }

    /**
     * The site's files by their names. To build it again costs only what has changed since.
     *
     * @throws BrokenBook where it has a mistake, with all that were found
     */
    @Override
    public Map<String, byte[]> build() throws IOException {
        if (!written.equals(Course.written(root))) sourcePages.clear(); // all have the map
        written = Course.written(root);
        var template = new Template(Course.PARTS, written, " in Java");
        var problems = new ArrayList<String>();
        var pages = new LinkedHashMap<Course.Entry, Document>();
        var shown = new HashSet<Path>();
        for (var entry : written) {
            var sheet = print(entry.source());
            problems.addAll(sheet.problems());
            problems.addAll(QuotedValues.problems(root, entry.source(), sheet.body()));
            shown.addAll(sheet.material());
            pages.put(entry, template.page(entry, sheet));
        }
        if (pages.isEmpty()) throw new BrokenBook(List.of(root + ": no pages found; run this in the repository"));
        var links = new Links(root, pages, downloads);
        problems.addAll(links.resolve());
        var files = new TreeMap<String, byte[]>();
        for (var source : List.copyOf(links.sources())) {
            links.sources().addAll(withNeeds(source));
        }
        for (var source : List.copyOf(links.sources())) { // their pages link only to the map and to what they need
            var made = sourcePages.get(source);
            var stamps = stamps(withNeeds(source));
            if (made == null || !made.stamps.equals(stamps)) {
                var page = template.source(new DesignFile(root, source));
                problems.addAll(links.resolve(source, page));
                made = new Made<>(bytes(page), stamps);
                sourcePages.put(source, made);
            }
            files.put(Links.sourcePage(source), made.thing);
        }
        problems.addAll(links.check());
        problems.addAll(unused(shown));
        if (!problems.isEmpty())
            throw new BrokenBook(problems.stream().distinct().toList());
        var reports = new FailureReports(root);
        var scenarios = new EmbeddedScenarios(root);
        for (var page : pages.entrySet()) {
            reports.link(page.getKey().source(), page.getValue());
            scenarios.embed(page.getKey(), page.getValue());
            Knob.of(root, page.getKey()).ifPresent(knob -> knob.nameFileIn(page.getValue()));
        }
        SlideDeck.of(root, pages, scenarios).forEach((name, deck) -> files.put(name, bytes(deck)));
        files.putAll(reports.pages());
        files.putAll(scenarios.files());
        for (var page : pages.entrySet()) files.put(page.getKey().name() + ".html", bytes(page.getValue()));
        files.put(SearchIndex.FILE, new SearchIndex(pages, links.sources()).bytes());
        for (var image : links.images()) files.put(Links.imageFile(image), Files.readAllBytes(root.resolve(image)));
        files.putAll(theme(root));
        return files;
    }

    private List<Path> withNeeds(Path source) {
        Stream<Path> needs = new DesignFile(root, source).needs().stream().map(DesignFile::path);
        return Stream.concat(Stream.of(source), needs).toList();
    }

    /** Chapters include code from all folders, and the README shows pictures too. */
    @Override
    public List<String> inputs() {
        return List.of("challenges", "docs", "shared", "tests", "README.adoc", "CHANGELOG.adoc");
    }

    /** Returns the style sheets and scripts of every page, by their names. */
    static Map<String, byte[]> theme(Path root) throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (String file : THEME) {
            files.put(file, Files.readAllBytes(root.resolve("docs/theme").resolve(file)));
        }
        files.put("pictures.css", PictureStyle.read(root).css().getBytes(StandardCharsets.UTF_8));
        return files;
    }

    private Press.Sheet print(Path source) throws IOException {
        var made = sheets.get(source);
        if (made != null && stamps(made.thing.material()).equals(made.stamps)) return made.thing;
        var begun = FileTime.from(Instant.now().minus(TICK));
        var sheet = press.print(
                root, source, downloads.isEmpty() ? Map.of("site", "") : Map.of("site", "", "downloads", ""));
        Listings.dress(sheet.body());
        var stamps = stamps(sheet.material());
        boolean isOfNow =
                stamps.stream().noneMatch(stamp -> stamp instanceof FileTime time && time.compareTo(begun) > 0);
        if (isOfNow) sheets.put(source, new Made<>(sheet, stamps));
        else sheets.remove(source); // one was saved since: perhaps after it was read
        return sheet;
    }

    /** What tells one state of files from another. */
    private List<Object> stamps(List<Path> files) throws IOException {
        var stamps = new ArrayList<>();
        for (var file : files) {
            var path = root.resolve(file);
            boolean isThere = Files.isRegularFile(path);
            stamps.add(isThere ? Files.getLastModifiedTime(path) : "missing");
            stamps.add(isThere ? Files.size(path) : 0);
        }
        return stamps;
    }

    /**
     * Pictures and stories that nobody shows.
     *
     * @param onPages those that pages show
     */
    private List<String> unused(Set<Path> onPages) throws IOException {
        var shown = new HashSet<>(onPages);
        var readme = Path.of("README.adoc");
        if (Files.exists(root.resolve(readme)))
            shown.addAll(Press.images(readme, Files.readString(root.resolve(readme))));
        var problems = new ArrayList<String>();
        for (var folder : MATERIAL)
            try (Stream<Path> files = Files.walk(root.resolve(folder))) {
                files.map(root::relativize)
                        .filter(file -> file.toString().matches(".*\\.(svg|png|jpe?g|gif|webp|avif|txt)"))
                        .filter(file -> !shown.contains(file))
                        .sorted()
                        .forEach(file -> problems.add(file + ":1: no page shows this file: use it or delete it"));
            }
        return problems;
    }

    private static byte[] bytes(Document page) {
        return page.outerHtml().getBytes(StandardCharsets.UTF_8);
    }
}
