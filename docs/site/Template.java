package site;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Entities;

/** What is around the text of a page: the map of the course with where one is, and the ways on. */
final class Template {
    /** The scripts measure the page, and are not deferred, because Safari would run them before the styles apply. */
    private static final String FRAME = """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>%s</title>
        <link rel="icon" href="data:,">
        <link rel="stylesheet" href="pictures.css">
        <link rel="stylesheet" href="book.css">
        </head>
        <body>
        <a class="skip" href="#text">Skip to the content</a>
        <header>
        <a class="home">Gossip Glomers<span></span></a>
        <div role="search" hidden>
        <input type="search" aria-label="Search this site" aria-keyshortcuts="/"
           placeholder="Search (/)" autocomplete="off">
        <div class="found" hidden><p role="status"></p><ol></ol></div>
        </div>
        <a class="to-map" href="#map">Contents</a>
        </header>
        <main id="text"></main>
        <nav id="map" aria-label="Contents"></nav>
        <script src="knob.js"></script>
        <script src="questions.js"></script>
        <script src="book.js"></script>
        <script src="search.js"></script>
        <script src="slides.js"></script>
        </body>
        </html>
        """;

    private static final int WORDS_A_MINUTE = 200;

    private final List<Course.Part> parts;
    private final List<Course.Entry> written;
    private final String subtitle;

    /** @param subtitle follows "Gossip Glomers" in the header */
    Template(List<Course.Part> parts, List<Course.Entry> written, String subtitle) {
        this.parts = parts;
        this.written = written;
        this.subtitle = subtitle;
    }

    Document page(Course.Entry entry, Press.Sheet sheet) {
        var page = frame(sheet.title(), entry);
        var main = page.getElementById("text");
        if (entry.isChapter()) main.appendChild(facts(entry, sheet));
        var article = main.appendElement("article");
        article.append(sheet.body().body().html());
        article.select("h2[id], h3[id]")
                .forEach(heading -> heading.appendElement("a")
                        .addClass("anchor")
                        .attr("href", "#" + heading.id())
                        .attr("aria-label", "Link to this section")
                        .text("#"));
        main.appendChild(ways(entry));
        return page;
    }

    /** A page with a whole source. */
    Document source(Path source, String text) {
        var page = frame(source.toString(), null);
        var article = page.getElementById("text").addClass("code").appendElement("article");
        article.appendElement("h1").appendElement("code").text(source.toString());
        article.append(Listings.numbered(text, source.toString().replaceFirst(".*\\.", "")));
        return page;
    }

    /** Returns the page of a file of the course, with links to the files that it builds on. */
    Document source(DesignFile file) throws IOException {
        Document page = source(file.path(), file.text());
        Element listing = page.selectFirst("pre.numbered");
        var needs = new Element("p");
        for (DesignFile needed : file.needs()) {
            needs.appendText(needs.hasText() ? ", " : "Builds on ");
            needs.appendElement("a").attr("href", "/" + needed.path()).text(needed.name() + ".java");
        }
        if (needs.hasText()) {
            listing.before(needs.appendText("."));
        }
        if (file.isVariant()) {
            Element command = new Element("code").text("./jbang solution " + file.name());
            listing.before(new Element("p").text("Copy it to your workspace: ").appendChild(command));
        }
        return page;
    }

    private Document frame(String title, Course.Entry here) {
        var page = Jsoup.parse(FRAME.formatted(Entities.escape(title)));
        page.outputSettings().prettyPrint(false);
        page.selectFirst("a.home").attr("href", "/" + written.getFirst().source());
        page.selectFirst("a.home > span").text(subtitle);
        var map = page.getElementById("map");
        for (var part : parts) {
            var section = new Element("section");
            section.appendElement("h2").text(part.title());
            var list = section.appendElement("ol");
            for (var entry : part.entries())
                if (entry.isChapter() || written.contains(entry)) list.appendChild(item(entry, entry.equals(here)));
            if (list.childrenSize() > 0) map.appendChild(section);
        }
        return page;
    }

    private Element item(Course.Entry entry, boolean isHere) {
        var item = new Element("li");
        boolean isWritten = written.contains(entry);
        var link = item.appendElement("a").attr("href", "/" + (isWritten ? entry.source() : entry.answer()));
        if (isHere) link.attr("aria-current", "page");
        if (!isWritten) link.addClass("unwritten").attr("title", "No chapter yet; this link shows the solution");
        else if (entry.isChapter()) link.attr("title", entry.asks());
        if (entry.isLesson()) link.appendElement("b").text(entry.isChapter() ? entry.name() : "");
        link.appendElement("span").text(entry.title());
        return item;
    }

    /** Above a chapter: where one is, its source, how to judge it, and how long it takes to read. */
    private static Element facts(Course.Entry entry, Press.Sheet sheet) {
        var facts = new Element("p").addClass("facts");
        facts.appendElement("span").text(Course.part(entry).orElseThrow().title());
        facts.appendElement("a").attr("href", "/" + entry.answer()).text(entry.name() + ".java");
        facts.appendElement("code").text("./jbang check " + entry.name());
        var prose = sheet.body().clone();
        prose.select("pre, table, svg").remove();
        long minutes = Math.max(1, Math.round((double) prose.text().split("\\s+").length / WORDS_A_MINUTE));
        facts.appendElement("span").text(minutes + " min read");
        return facts;
    }

    private Element ways(Course.Entry entry) {
        var ways = new Element("p").addClass("ways");
        int place = written.indexOf(entry);
        if (place > 0) way(ways, "prev", "Previous", written.get(place - 1));
        if (place + 1 < written.size()) way(ways, "next", "Next", written.get(place + 1));
        return ways;
    }

    private static void way(Element ways, String rel, String word, Course.Entry to) {
        var way = ways.appendElement("a").attr("rel", rel).attr("href", "/" + to.source());
        way.appendElement("small").text(word);
        way.appendElement("span").text((to.isChapter() ? to.name() + " " : "") + Course.fullTitle(to));
    }
}
