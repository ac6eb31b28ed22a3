package site;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Entities;
import org.jsoup.select.Elements;
import workshop.exercise.Catalog;

/**
 * The slides of a lesson plan, which is a table with the role {@code plan}. A step of the plan has two rows: the time,
 * the question, the links to show and the exercise, and below them the speaker's notes. Each link becomes a slide with
 * its target: a drawing, a listing, a table, a subsection with a command and its output, or a puzzle or scenario in a
 * frame. An exercise in class ends with its duration, as in "(12 minutes)". The lists with the roles {@code goals} and
 * {@code summary} in the plan's section become the first and the last slide.
 *
 * <p>The notes belong to the step's first slide. Write {@code [.on-show]#...#} around those for a link's slide, once for
 * each link in turn, and {@code [.on-do]#...#} around those for the exercise. A puzzle's notes list its winning moves.
 *
 * <p>Introduce a word before a slide uses it: write {@code [.context]#A _term_ is...#} before a question, or after a link.
 */
final class SlideDeck {
    private static final String WATCH = "./jbang watch ";
    private static final Pattern DURATION = Pattern.compile(" \\((\\d+ minutes)\\)");
    private static final Pattern NEEDS_NO_DURATION = Pattern.compile("^(Break|At home):");
    private static final String FRAME = """
        <!DOCTYPE html>
        <html lang="en" class="deck">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=1280">
        <link rel="icon" href="data:,">
        <link rel="stylesheet" href="pictures.css">
        <link rel="stylesheet" href="book.css">
        <link rel="stylesheet" href="slides.css">
        </head>
        <body>
        <main></main>
        <footer class="choices">
        <h1><a></a></h1><span role="status"></span>
        <button value="ArrowLeft">Previous</button><button value="ArrowRight">Next</button>
        <button value="n">Notes (N)</button><button value="f">Full screen (F)</button>
        </footer>
        <script src="slides.js"></script>
        </body>
        </html>
        """;

    private final Map<String, Document> pages;
    private final Catalog catalog;
    private final EmbeddedScenarios players;
    private final Course.Entry source;
    private final Document deck = Jsoup.parse(FRAME);

    private record Step(String time, Element ask, Element show, Element exercise, Element notes) {}

    private SlideDeck(Map<String, Document> pages, Catalog catalog, EmbeddedScenarios players, Course.Entry source) {
        this.pages = pages;
        this.catalog = catalog;
        this.players = players;
        this.source = source;
    }

    /**
     * Returns the decks of all plans by their file names, and puts a link to its deck above each plan.
     *
     * @param pages whose links have been resolved and checked
     * @param players has been embedded in those pages
     * @throws BrokenBook if a plan has another form, or links to something that no slide can show
     */
    static Map<String, Document> of(Path root, Map<Course.Entry, Document> pages, EmbeddedScenarios players) {
        var byFile = new HashMap<String, Document>();
        pages.forEach((entry, page) -> byFile.put(entry.name() + ".html", page));
        var decks = new TreeMap<String, Document>();
        pages.forEach((entry, page) -> {
            for (Element plan : page.select(".sect1 table.plan")) {
                Element heading = plan.closest(".sect1").selectFirst("h2");
                String file = "slides-" + heading.id() + ".html";
                decks.put(file, new SlideDeck(byFile, Catalog.read(root), players, entry).build(heading, plan));
                Element link = new Element("a").addClass("button").attr("href", file);
                plan.parent().before(new Element("p").appendChild(link.text("Show as slides")));
            }
        });
        return decks;
    }

    private Document build(Element heading, Element plan) {
        deck.outputSettings().prettyPrint(false);
        deck.title(heading.ownText());
        deck.selectFirst("h1 a").text(heading.ownText()).attr("href", source.name() + ".html#" + heading.id());
        addList(
                heading,
                "goals",
                heading.ownText(),
                plan.select("tbody td").first().text());
        for (Element row : plan.select("tbody tr:nth-child(odd)")) {
            Element below = row.nextElementSibling();
            if (row.childrenSize() != 4 || below == null || below.childrenSize() != 2) {
                throw problem("give the step at " + row.child(0).text() + " four cells, and a row of notes below them");
            }
            add(new Step(row.child(0).text(), row.child(1), row.child(2), row.child(3), below.child(1)));
        }
        addList(heading, "summary", "Summary", deck.select("section").last().attr("data-time"));
        deck.select("a[href^=#]").forEach(link -> link.attr("href", source.name() + ".html" + link.attr("href")));
        return deck;
    }

    private void addList(Element heading, String role, String title, String time) {
        Element list = heading.parent().selectFirst(".ulist." + role);
        if (list == null) {
            throw problem("add a list with the role [." + role + "] to its section");
        }
        Element slide = addSlide(time, role);
        slide.appendElement("h2").text(title);
        slide.appendChild(list.clone());
    }

    private void add(Step step) {
        int firstSlide = deck.select("section").size();
        Elements showNotes = step.notes.select(".on-show");
        if (step.ask.hasText()) {
            addSlide(step.time, "question")
                    .appendElement("h2")
                    .html(step.ask.select("p").html());
        }
        Elements links = step.show.select("a[href]");
        for (int index = 0; index < links.size(); index++) {
            addExhibit(step, links.get(index));
            addNote(showNotes.eq(index).html());
        }
        if (step.exercise.hasText()) {
            addExercise(step);
            addNote(step.notes.select(".on-do").html());
        }
        Element otherNotes = step.notes.clone();
        otherNotes.select(".on-show, .on-do").remove();
        deck.select(".notes").get(firstSlide).prepend(otherNotes.html());
    }

    /** Adds to the speaker's notes of the latest slide. */
    private void addNote(String html) {
        if (!html.isEmpty()) {
            deck.select(".notes").last().appendElement("p").html(html);
        }
    }

    private void addExercise(Step step) {
        Element slide = addSlide(step.time, "exercise");
        Matcher duration = DURATION.matcher(step.exercise.html());
        if (duration.find()) {
            slide.appendElement("p").addClass("duration").text(duration.group(1));
        } else if (!NEEDS_NO_DURATION.matcher(step.exercise.text()).find()) {
            throw problem("end the exercise at " + step.time + " with its duration, as in (12 minutes)");
        }
        slide.append(duration.replaceFirst(""));
        List<String> commands = slide.select("code").eachText();
        for (String command : commands) {
            // A bug's task can give away the exercise before it.
            catalog.find(command.replace(WATCH, ""))
                    .filter(exercise -> !exercise.isFindTheBug() || commands.size() == 1)
                    .map(exercise -> exercise.isFindTheBug() ? exercise.task() : exercise.summary())
                    .ifPresent(task -> slide.appendElement("p").addClass("task").text(task));
        }
    }

    private void addExhibit(Step step, Element link) {
        String[] address = link.attr("href").split("#");
        String file = address[0].isEmpty() ? source.name() + ".html" : address[0];
        if (address.length != 2 || !pages.containsKey(file)) {
            throw problem("\"" + link.text() + "\" must link to an anchor in a page of the course");
        }
        Element target = pages.get(file).getElementById(address[1]);
        if (target.is(".puzzle")) {
            addFigure(step, link, ": the code", players.firstAttempt(target));
        }
        if (target.is(".puzzle, .scenario")) {
            Element frame = addSlide(step.time, "player").appendElement("iframe");
            frame.attr("src", file + "?only=" + target.id()).attr("title", link.text());
            if (target.is(".puzzle")) {
                addNote(Entities.escape("To win: " + String.join("; ", players.winningMoves(target))));
            }
            return;
        }
        addFigure(step, link, "", target.is("h3") ? demonstration(target) : copyOf(target));
    }

    private void addFigure(Step step, Element link, String titleSuffix, Element content) {
        Element slide = addSlide(step.time, "exhibit");
        Element title = slide.appendElement("h2").text(link.text() + titleSuffix);
        Element next = link.nextElementSibling();
        if (next != null && next.hasClass("context")) {
            title.appendText(" ").appendChild(next.clone());
        }
        slide.appendElement("figure").appendChild(content);
    }

    /** Returns a subsection's first paragraph and its first output, which is a transcript or a screenshot. */
    private Element demonstration(Element heading) {
        Element text = heading.parent().selectFirst(".paragraph");
        Element output = heading.parent().selectFirst(".listingblock, .imageblock");
        if (text == null || output == null) {
            throw problem("give the demonstration \"" + heading.ownText() + "\" a paragraph and its output");
        }
        Element shown = copyOf(output);
        shown.select(".bar").remove();
        // The slide has room for what happened and why. The class sees the rest in the terminal.
        String rest = ".line:matches(^(Tested|Advice|Replay|Report):)";
        shown.select(rest + ", " + rest + " ~ .line").remove();
        return new Element("div")
                .addClass("demonstration")
                .appendChild(text.clone())
                .appendChild(shown);
    }

    private Element copyOf(Element target) {
        if (!target.is(".imageblock, .listingblock, table")) {
            throw problem("put the anchor \"" + target.id()
                    + "\" on a drawing, a listing, a table, a subsection or a player");
        }
        Element copy = target.clone().removeAttr("id");
        copy.select("caption, .copy, div.title, td :is(br, br + code, .remark)").remove();
        return copy;
    }

    private Element addSlide(String time, String kind) {
        Element section = deck.selectFirst("main").appendElement("section").attr("data-time", time);
        Element slide = section.appendElement("div").addClass("slide").addClass("slide-" + kind);
        section.appendElement("div").addClass("notes");
        return slide;
    }

    private BrokenBook problem(String message) {
        return new BrokenBook(List.of(source.source() + ": in the plan \"" + deck.title() + "\", " + message));
    }
}
