package site;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;

/**
 * Leads every link of the book to where its target is on the site: a page, or a source, which gets a page too. In a chapter
 * links are as a forge needs them, from file to file.
 */
final class Links {
    /** Where the nodes are that tables name. */
    private static final List<String> NODES = List.of("challenges", "challenges/variants", "tests/gallery/nodes");

    private final Path root;
    private final Map<Course.Entry, Document> pages;
    private final List<String> downloads;
    private final Set<Path> sources = new TreeSet<>();
    private final Set<Path> images = new TreeSet<>();

    Links(Path root, Map<Course.Entry, Document> pages, List<String> downloads) {
        this.root = root;
        this.pages = pages;
        this.downloads = downloads;
    }

    static String sourcePage(Path source) {
        return "code-" + flat(source) + ".html";
    }

    static String imageFile(Path image) {
        return "image-" + flat(image);
    }

    /** A site is one folder. */
    private static String flat(Path path) {
        return path.toString().replace('\\', '-').replace('/', '-');
    }

    /** Sources that a page links to. */
    Set<Path> sources() {
        return sources;
    }

    Set<Path> images() {
        return images;
    }

    /** @return what leads nowhere */
    List<String> resolve() {
        var problems = new ArrayList<String>();
        pages.forEach((entry, page) -> problems.addAll(resolve(entry.source(), page)));
        return problems;
    }

    /**
     * @param source of the page
     * @return what leads nowhere
     */
    List<String> resolve(Path source, Document page) {
        nameNodes(page);
        var problems = new ArrayList<String>();
        for (var link : page.select("a[href]")) {
            var target = link.attr("href");
            if (isElsewhere(target) || target.startsWith("#") || downloads.contains(target)) continue;
            var resolved = resolve(source, target);
            if (resolved == null)
                problems.add(place(source, target, target.replace(".html", ".adoc")) + "broken link to " + target);
            else link.attr("href", resolved);
        }
        for (var image : page.select("img[src]")) {
            var file = file(source, image.attr("src"));
            if (Files.isRegularFile(root.resolve(file))) images.add(file);
            else problems.add(place(source, image.attr("src")) + "image not found: " + file);
            image.attr("src", imageFile(file));
        }
        return problems;
    }

    /** Makes links of the nodes that tables name. */
    private void nameNodes(Document page) {
        for (var name : page.select("td :is(p, code):matchesWholeOwnText(^[\\w-]+\\.java$)"))
            NODES.stream()
                    .map(folder -> folder + "/" + name.text())
                    .filter(file -> Files.isRegularFile(root.resolve(file)))
                    .findFirst()
                    .ifPresent(file -> name.html("<a href=\"/" + file + "\">" + name.text() + "</a>"));
    }

    private static boolean isElsewhere(String target) {
        return target.matches("[a-z]+:.*");
    }

    /** Null where there is nothing. */
    private String resolve(Path source, String target) {
        var parts = target.split("#", 2);
        var fragment = parts.length == 2 ? "#" + parts[1] : "";
        var file = file(source, parts[0]);
        var adoc = Path.of(file.toString().replaceFirst("\\.html$", ".adoc"));
        var page = pages.keySet().stream()
                .filter(other -> other.source().equals(adoc))
                .findFirst();
        if (page.isPresent()) return page.get().name() + ".html" + fragment;
        var unwritten = Course.answerOf(adoc);
        if (unwritten.isPresent()) file = unwritten.get(); // until then
        if (!Files.isRegularFile(root.resolve(file)) || !hasPlace(file, fragment)) return null;
        sources.add(file);
        return sourcePage(file) + fragment;
    }

    /** The places in a source are its lines. */
    private boolean hasPlace(Path source, String fragment) {
        if (fragment.isEmpty()) return true;
        if (!fragment.matches("#L[1-9]\\d{0,8}")) return false;
        try {
            return Integer.parseInt(fragment.substring(2))
                    <= Files.readAllLines(root.resolve(source)).size();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it was there a moment ago
        }
    }

    /** @param target from the page, or with a slash from the clone's top folder */
    private static Path file(Path source, String target) {
        return target.startsWith("/")
                ? Path.of(target.substring(1)).normalize()
                : source.resolveSibling(target).normalize();
    }

    /** @return links to places that are not on their page */
    List<String> check() {
        var byName = pages.entrySet().stream()
                .collect(Collectors.toMap(page -> page.getKey().name() + ".html", Map.Entry::getValue));
        var problems = new ArrayList<String>();
        pages.forEach((entry, page) -> {
            for (var link : page.select("a[href*=#]")) {
                if (isElsewhere(link.attr("href"))) continue;
                var parts = link.attr("href").split("#", 2);
                var other = parts[0].isEmpty() ? page : byName.get(parts[0]);
                if (other != null && other.getElementById(parts[1]) == null)
                    problems.add(place(entry.source(), "<<" + parts[1], "#" + parts[1]) + "there is no anchor \""
                            + parts[1] + "\" in " + (parts[0].isEmpty() ? "this page" : parts[0]));
            }
        });
        return problems;
    }

    /** @param spellings that the author may have written, the likeliest first */
    private String place(Path source, String... spellings) {
        var file = root.resolve(source);
        int line = Stream.of(spellings)
                .mapToInt(words -> Press.lineWith(words, file))
                .filter(found -> found > 1)
                .findFirst()
                .orElse(1);
        return source + ":" + line + ": ";
    }
}
