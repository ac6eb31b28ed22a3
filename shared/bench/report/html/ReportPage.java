package bench.report.html;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The part of a report that is the same for every run: the files in {@code page}, and the chart library. The book uses
 * this class too, to rebuild reports from their stored data, so it depends only on the JDK.
 */
public final class ReportPage {
    /** Increase this, and the constant in {@code run.js}, when {@link RunData} changes incompatibly. */
    public static final int DATA_VERSION = 1;

    private static final String FOLDER = "shared/bench/report/html/page";
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";

    /** uPlot formats numbers in the browser's language, which can be invalid. The rest of the page uses English. */
    private static final String CHARTS = """
        /* uPlot
        %s*/
        {
        const navigator = { language: "en-US" };
        %s
        }\
        """;

    private static final String DATA_BEGIN = "<script type=\"application/json\" id=\"run-data\">";
    private static final String DATA_END = "</script>";

    /** The cluster view, which the book and {@code play} show too. */
    private static final List<String> VIEW_SCRIPTS = List.of(
            "dom.js",
            "format.js",
            "run.js",
            "wording.js",
            "node-state.js",
            "player.js",
            "player-controls.js",
            "flights.js",
            "cluster-members.js",
            "cluster-shape.js",
            "cluster-layout.js",
            "cluster-colours.js",
            "cluster-labels.js",
            "cluster-map.js",
            "cluster-message.js",
            "cluster-timers.js",
            "cluster-logs.js",
            "cluster-fields.js",
            "cluster-view.js");

    /** These follow the view in the report's one script. */
    private static final List<String> SCRIPTS = List.of(
            "canvas.js",
            "rules.js",
            "causality.js",
            "filter.js",
            "explorer.js",
            "lanes.js",
            "axis.js",
            "painter.js",
            "diagram.js",
            "overview.js",
            "event-list.js",
            "source.js",
            "details.js",
            "provenance.js",
            "controls.js",
            "summary.js",
            "cycle.js",
            "logs.js",
            "charts.js",
            "message-counts.js",
            "main.js");

    private final String template;

    private ReportPage(String template) {
        this.template = template;
    }

    /** Reads one of the page's files. */
    @FunctionalInterface
    private interface PageFiles {
        String read(String name) throws IOException;

        default String join(List<String> names) throws IOException {
            var text = new StringBuilder();
            for (String name : names) {
                text.append('\n').append(read(name));
            }
            return text.toString();
        }
    }

    /** @param root the repository's top folder */
    public static ReportPage load(Path root) throws IOException {
        return assemble(filesIn(root));
    }

    /** Returns the cluster view's JavaScript, as top-level declarations. */
    public static String viewScript(Path root) throws IOException {
        return filesIn(root).join(VIEW_SCRIPTS);
    }

    /** Returns the cluster view's CSS, which takes its colours from the page around it. */
    public static String viewStyle(Path root) throws IOException {
        return filesIn(root).read("cluster.css");
    }

    /** Returns another page that has the report's look and its cluster view, and a script and a style of its own. */
    public static String withView(Path root, String html, String script, String style) throws IOException {
        return fill(filesIn(root), html, "", script, style);
    }

    private static PageFiles filesIn(Path root) {
        return name -> Files.readString(root.resolve(FOLDER).resolve(name));
    }

    /** Returns the page if its files are on the class path, as they are in the installed test library. */
    static Optional<ReportPage> bundled() throws IOException {
        if (ReportPage.class.getResource("page/report.html") == null) {
            return Optional.empty();
        }
        return Optional.of(assemble(name -> resource("page/" + name)));
    }

    private static ReportPage assemble(PageFiles files) throws IOException {
        String charts = CHARTS.formatted(library("LICENSE"), library("dist/uPlot.iife.min.js"));
        String style = library("dist/uPlot.min.css") + "\n" + files.read("report.css");
        return new ReportPage(fill(files, files.read("report.html"), charts, files.join(SCRIPTS), style));
    }

    private static String fill(PageFiles files, String html, String libraries, String script, String style)
            throws IOException {
        String whole = libraries + "\n(() => {\n\"use strict\";\n" + files.join(VIEW_SCRIPTS) + script + "})();\n";
        String code = whole.replace("\r\n", "\n"); // as a browser does before it checks the hash
        return html.replace("{{script-hash}}", sha256(code))
                .replace("/* {{style}} */", files.join(List.of("palette.css", "base.css", "cluster.css")) + style)
                .replace("/* {{script}} */", code);
    }

    /** Returns the page that shows a run, given its JSON document. */
    public String with(String data) {
        // JSON has "<" only inside strings. Without that character, nothing can end the script element.
        return template.replace(DATA_BEGIN, DATA_BEGIN + data.replace("<", "\\u003c"));
    }

    /** Returns the JSON document in a page that {@link #with} made. */
    public static String dataIn(String page) {
        int begin = page.indexOf(DATA_BEGIN) + DATA_BEGIN.length();
        return page.substring(begin, page.indexOf(DATA_END, begin));
    }

    private static String library(String name) throws IOException {
        return resource(UPLOT + name);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = ReportPage.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new FileNotFoundException(name + " is not on the class path");
            }
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** The page's Content-Security-Policy lets only the script with this hash run. */
    private static String sha256(String script) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(script.getBytes(UTF_8));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
