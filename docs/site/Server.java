package site;

import bench.support.LoopbackServer;
import bench.support.LoopbackServer.Response;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jsoup.nodes.Entities;

/**
 * Shows the site to this machine, and nobody else, while somebody writes at it: pages are made anew when a file changes, and
 * reload themselves. What cannot be built is told on top of the pages as they were.
 */
public final class Server implements AutoCloseable {
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "jpg", "image/jpeg");

    /**
     * Asks again and again, and no answer waits for a change: a browser opens six connections to a server, for all tabs
     * together, and the seventh page would not load.
     */
    private static final String RELOAD = """
        <script>{
          const ask = () => fetch("/version")
            .then(answer => answer.text())
            .then(newest => newest === "%d" ? setTimeout(ask, 100) : location.reload())
            .catch(() => setTimeout(ask, 100));
          ask();
        }</script>\
        """;

    private final Path root;
    private final Publication site;
    private final PrintWriter err;
    private final LoopbackServer http;

    private Map<Path, FileTime> built = Map.of();
    private Map<String, byte[]> files = Map.of();
    private List<String> problems = List.of();
    private long version = System.currentTimeMillis(); // no page of an earlier server has it

    /**
     * @param port 0 for any that is free
     * @throws Book.Refusal where the port is in use
     */
    public Server(Path root, Publication site, int port, PrintWriter err) throws IOException {
        this.root = root;
        this.site = site;
        this.err = err;
        try {
            http = new LoopbackServer(port);
        } catch (BindException e) {
            throw new Book.Refusal(
                    "cannot listen on port " + port + " (" + e.getMessage() + "); choose another with --port");
        }
    }

    public String url() {
        return http.url();
    }

    /** Builds the site, and begins to answer. */
    public void start() {
        built = stamps();
        rebuild();
        http.start(this::answer);
    }

    /** Rebuilds whatever changes, until this thread is interrupted. */
    public void watch() throws InterruptedException {
        while (true) {
            Thread.sleep(LOOK_EVERY);
            var now = stamps();
            if (now.equals(built)) continue;
            built = now; // what changes while it is built is found the next time
            rebuild();
        }
    }

    private Map<Path, FileTime> stamps() {
        var stamps = new TreeMap<Path, FileTime>();
        for (var watched : site.inputs()) {
            try (Stream<Path> tree = Files.walk(root.resolve(watched))) {
                tree.forEach(file -> stamps.put(file, stamp(file)));
            } catch (IOException | UncheckedIOException e) {
                stamps.put(root.resolve(watched), FileTime.fromMillis(0)); // it is not there, or goes while we look
            }
        }
        return stamps;
    }

    private static FileTime stamp(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0); // it has just gone: an editor puts another in its place
        }
    }

    private void rebuild() {
        try {
            become(site.build(), List.of());
        } catch (BrokenBook e) {
            become(null, e.problems());
        } catch (IOException | RuntimeException e) { // it may be half written: the next change may mend it
            become(null, List.of("the book cannot be built: " + e));
        }
    }

    /** @param built null where it could not be: then what was built before stays */
    private synchronized void become(Map<String, byte[]> built, List<String> problems) {
        if (built != null) files = built;
        this.problems = problems;
        problems.forEach(err::println);
        err.flush();
        version++;
    }

    private synchronized Response answer(HttpExchange exchange) {
        var name = exchange.getRequestURI().getPath().substring(1);
        if (name.isEmpty()) name = "index.html";
        if (name.equals("version")) return Response.text(200, String.valueOf(version));
        byte[] body = files.get(name);
        int status = body != null ? 200 : 404;
        if (name.endsWith(".html")) body = withNews(body);
        if (body == null) return Response.text(status, "there is no " + name + "\n");
        return new Response(
                status, TYPES.getOrDefault(name.replaceFirst(".*\\.", ""), "text/plain; charset=utf-8"), body);
    }

    /** A page that reloads itself, with what is wrong on top. */
    private byte[] withNews(byte[] page) {
        var html = page != null
                ? new String(page, StandardCharsets.UTF_8)
                : "<!DOCTYPE html><title>?</title><body></body>";
        var news = new StringBuilder();
        if (page == null && problems.isEmpty())
            news.append("<p>There is no such page. <a href=\"/\">The course</a></p>");
        if (!problems.isEmpty())
            news.append("<pre class=\"broken\" role=\"alert\">")
                    .append(Entities.escape(String.join("\n", problems)))
                    .append("</pre>");
        news.append(RELOAD.formatted(version));
        int body = html.indexOf('>', html.indexOf("<body")) + 1;
        return (html.substring(0, body) + news + html.substring(body)).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        http.close();
    }
}
