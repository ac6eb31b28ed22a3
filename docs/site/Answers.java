package site;

import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.select.Elements;

/** The folded answers to a chapter's questions. */
final class Answers {
    private Answers() {}

    /** A terminal cannot fold, so this returns a copy of the page with the answers at its end, behind a notice. */
    static Document movedToEnd(Document page) {
        Document copy = page.clone();
        Elements answers = copy.select("ol > li > details:has(> summary:matchesOwn(^Answer$))");
        if (!answers.isEmpty()) {
            copy.body().appendElement("p").addClass("solution-begins").text("The answers begin here.");
            Element list = copy.body().appendElement("ol");
            for (Element answer : answers) {
                answer.select("summary").remove();
                list.appendElement("li").appendChild(answer);
            }
        }
        return copy;
    }
}
