package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.report.html.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/**
 * Gives each diagram of a failure a link to the HTML report of that run. Only a report's data is stored, beside the
 * generated diagrams, so building the book runs nothing and always uses the report's current code. A page can show a
 * drawing of the same name from {@code docs/drawings/failures} instead of the generated diagram.
 */
final class FailureReports {
    private static final Pattern DIAGRAM =
            Pattern.compile("(?m)^image::\\S*(?:measured|drawings)/failures/([\\w-]+)\\.svg\\[");

    private final Path root;
    private final Map<String, Path> linked = new TreeMap<>();

    FailureReports(Path root) {
        this.root = root;
    }

    /** Returns the files that hold the reports of a page's failures, in the order of their diagrams. */
    static List<Path> dataFiles(Path root, Path source) throws IOException {
        return DIAGRAM.matcher(Files.readString(root.resolve(source)))
                .results()
                .map(image -> Measurement.FAILURES.resolve(image.group(1) + ".json"))
                .toList();
    }

    /** Adds the links to a page. A failure that has not been measured since it was added gets none. */
    void link(Path source, Document page) throws IOException {
        List<Path> files = dataFiles(root, source);
        List<Element> diagrams = page.select(".imageblock:has(svg.spacetime, svg.failure)");
        for (int i = 0; i < Math.min(files.size(), diagrams.size()); i++) {
            Path data = files.get(i);
            if (Files.exists(root.resolve(data))) {
                String name = "report-" + data.getFileName().toString().replace(".json", ".html");
                linked.put(name, data);
                diagrams.get(i)
                        .appendElement("div")
                        .addClass("title")
                        .appendElement("a")
                        .attr("href", name)
                        .text("Step through this run in its report");
            }
        }
    }

    /** Returns the reports that have been linked, by file name. */
    Map<String, byte[]> pages() throws IOException {
        var pages = new TreeMap<String, byte[]>();
        if (linked.isEmpty()) {
            return pages;
        }
        ReportPage template = ReportPage.load(root);
        for (Map.Entry<String, Path> report : linked.entrySet()) {
            String data = Files.readString(root.resolve(report.getValue()));
            pages.put(report.getKey(), template.with(data).getBytes(UTF_8));
        }
        return pages;
    }
}
