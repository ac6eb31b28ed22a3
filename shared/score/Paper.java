package score;

import node.Json;

/** The result of {@code score}, as data and as text. */
public interface Paper {
    String title();

    /** Explains the columns and the method. */
    String legend();

    /** Returns the tables, without the title and the legend. */
    String body(Markup markup);

    /** Returns the record that the JSON is written from. */
    default Object data() {
        return this;
    }

    default String toJson() {
        return Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(data()) + "\n";
    }

    default String toMarkdown() {
        return "# " + title() + "\n\n" + legend() + "\n\n" + body(Markup.MARKDOWN);
    }

    default String toAsciiDoc() {
        return "= " + title() + "\n\n" + legend() + "\n\n" + body(Markup.ASCIIDOC);
    }
}
