package site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jsoup.nodes.Document;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the addresses of merged pages working. The redirects are plain files, so they need no server. */
final class Redirects {
    private static final Map<String, Target> PAGES = Map.ofEntries(
            entry("bibliography", new Target("index", "further-reading")),
            entry("capacity", new Target("figures", "capacity")),
            entry("debugging", new Target("reading-a-run", "debug")),
            entry("histories", new Target("formats", "judging-a-history")),
            entry("judging-the-broker", new Target("broker", "check-7")),
            entry("launcher", new Target("setup", "build-cache")),
            entry("options", new Target("commands", "options")),
            entry("report", new Target("reading-a-run", "report")),
            entry("results", new Target("formats", "results")),
            entry("runs", new Target("how-the-judge-works", "seeds")),
            entry("three-judges", new Target("figures", "three-judges")),
            entry("workspace", new Target("workshop", "files")));

    /** By old page and anchor: the sections that have another anchor, or did not move with their page. */
    private static final Map<String, Map<String, Target>> SECTIONS = Map.of(
            "histories", Map.of("models", new Target("how-the-judge-works", "models")),
            "launcher", Map.of("dist", new Target("setup", "without-a-clone")),
            "report", Map.of("speed", new Target("figures", "report")),
            "runs", Map.of("process-faults", new Target("other-languages", "process-faults")),
            "results",
                    Map.of(
                            "failover", new Target("how-the-judge-works", "failover"),
                            "liveness", new Target("how-the-judge-works", "liveness"),
                            "progress", new Target("formats", "progress-json")));

    private static final String PAGE = """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <title>This page has moved</title>
        <link rel="icon" href="data:,">
        <script>location.replace(%2$s[location.hash] ?? "%1$s");</script>
        <noscript><meta http-equiv="refresh" content="0; url=%1$s"></noscript>
        <a href="%1$s">This page has moved.</a>
        </html>
        """;

    private record Target(String page, String anchor) {
        String address() {
            return page + ".html#" + anchor;
        }
    }

    private Redirects() {}

    /** Returns the name of the page that absorbed this one, or else the name itself. */
    static String currentName(String page) {
        return PAGES.containsKey(page) ? PAGES.get(page).page() : page;
    }

    /** Returns the redirects to these pages, by file name. */
    static Map<String, byte[]> to(Map<Course.Entry, Document> pages) {
        var anchors = new TreeMap<String, List<String>>();
        pages.forEach((entry, page) ->
                anchors.put(entry.name(), page.select("article [id]").eachAttr("id")));
        var files = new TreeMap<String, byte[]>();
        PAGES.forEach((name, target) -> {
            if (anchors.containsKey(target.page())) {
                files.put(name + ".html", redirect(name, target, anchors.get(target.page())));
            }
        });
        return files;
    }

    private static byte[] redirect(String name, Target target, List<String> anchors) {
        var addresses = new TreeMap<String, String>();
        anchors.forEach(anchor -> addresses.put("#" + anchor, new Target(target.page(), anchor).address()));
        SECTIONS.getOrDefault(name, Map.of()).forEach((anchor, moved) -> addresses.put("#" + anchor, moved.address()));
        String json = JsonMapper.shared().writeValueAsString(addresses);
        return PAGE.formatted(target.address(), json).getBytes(UTF_8);
    }
}
