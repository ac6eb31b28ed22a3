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
    private static final String DATA_BEGIN = "<script type=\"application/json\" id=\"run-data\">";
    private static final String DATA_END = "</script>";

    /** These become one script, in this order. */
    private static final List<String> SCRIPTS = List.of(
            "dom.js",
            "format.js",
            "run.js",
            "wording.js",
            "rules.js",
            "causality.js",
            "node-state.js",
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
    }

    /** @param root the repository's top folder */
    public static ReportPage load(Path root) throws IOException {
        return assemble(name -> Files.readString(root.resolve(FOLDER).resolve(name)));
    }

    /** Returns the page if its files are on the class path, as they are in the installed test library. */
    static Optional<ReportPage> bundled() throws IOException {
        if (ReportPage.class.getResource("page/report.html") == null) {
            return Optional.empty();
        }
        return Optional.of(assemble(name -> resource("page/" + name)));
    }

    private static ReportPage assemble(PageFiles files) throws IOException {
        var script = new StringBuilder("/* uPlot\n" + library("LICENSE") + "*/\n" + library("dist/uPlot.iife.min.js"));
        script.append("\n(() => {\n\"use strict\";\n");
        for (String name : SCRIPTS) {
            script.append('\n').append(files.read(name));
        }
        script.append("})();\n");
        String code = script.toString().replace("\r\n", "\n"); // as a browser does before it checks the hash
        String style = library("dist/uPlot.min.css") + "\n" + files.read("report.css");
        return new ReportPage(files.read("report.html")
                .replace("{{script-hash}}", sha256(code))
                .replace("/* {{style}} */", style)
                .replace("/* {{script}} */", code));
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
