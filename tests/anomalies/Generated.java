package anomalies;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import node.Json;
import workshop.exercise.AnomalyCatalog;
import workshop.exercise.AnomalyCatalog.Entry;

/** The texts that are generated from the catalogue of anomalies. */
record Generated(AnomalyCatalog catalog) {
    static final String COMMAND = "WRITE_ANOMALIES=1 ./jbang test AnomalyCatalogTest";

    private static final String HEADER =
            "// Generated from challenges/exercises/anomalies.toml; do not edit. Run " + COMMAND + "\n";

    /** Returns the manual's table. Names with the same rule share a row. */
    String reference() {
        Map<String, String> namesByText = catalog.entries().stream()
                .sorted(Comparator.comparing(Entry::name, String.CASE_INSENSITIVE_ORDER))
                .collect(groupingBy(this::referenceText, LinkedHashMap::new, mapping(Entry::name, joining("`, `"))));
        String rows = namesByText.entrySet().stream()
                .map(row -> "|`%s` |%s\n".formatted(row.getValue(), row.getKey().replace("|", "\\|")))
                .collect(joining());
        return """
            [cols="<2,<5",options="header"]
            |===
            |Anomaly |The rule that it breaks, or its meaning

            %s|===
            """.formatted(rows);
    }

    /** Leaves out what an ending such as {@code -process} adds to a rule. The page says that once. */
    private String referenceText(Entry entry) {
        String text = entry.rule().or(entry::meaning).orElse("");
        return catalog.find(baseName(entry))
                .flatMap(Entry::rule)
                .filter(text::startsWith)
                .orElse(text);
    }

    private static String baseName(Entry entry) {
        return entry.name().replaceFirst("-(process|realtime)$", "");
    }

    /** Returns the field guide's table. A name such as {@code G0-process} has no row if that of {@code G0} serves. */
    String fieldGuideIndex() {
        String rows = catalog.entries().stream()
                .filter(entry -> !entry.kinds().isEmpty() && !hasKindsOfItsBase(entry))
                .sorted(Comparator.comparing(Entry::name, String.CASE_INSENSITIVE_ORDER))
                .map(entry -> "|`%s` |%s\n".formatted(entry.name(), linksToKinds(entry)))
                .collect(joining());
        return """
            [cols="<2,<4",options="header"]
            |===
            |The judge reports |Kinds of mistake

            %s|===
            """.formatted(rows);
    }

    private boolean hasKindsOfItsBase(Entry entry) {
        String base = baseName(entry);
        return !base.equals(entry.name())
                && catalog.find(base).map(Entry::kinds).equals(Optional.of(entry.kinds()));
    }

    private static String linksToKinds(Entry entry) {
        return entry.kinds().stream()
                .map(kind -> "<<" + kind.replace(' ', '-') + ">>")
                .collect(joining(", "));
    }

    /** Returns the script that gives the HTML report each anomaly's rule. */
    String reportScript() {
        String properties = catalog.entries().stream()
                .filter(entry -> entry.rule().isPresent())
                .map(entry -> "  %s: %s,\n"
                        .formatted(quoted(entry.name()), quoted(entry.rule().orElseThrow())))
                .collect(joining());
        return HEADER + "\nconst RULES = {\n" + properties + "};\n";
    }

    /** Returns the source of {@code AnomalyTrait} with the catalogue's traits in its table. */
    String withTraits(String source) {
        String arguments = catalog.entries().stream()
                .filter(entry -> !entry.traits().isEmpty())
                .map(entry -> "            entry(%s, List.of(%s))"
                        .formatted(
                                quoted(entry.name()),
                                entry.traits().stream().map(Enum::name).collect(joining(", "))))
                .collect(joining(",\n", "Map.ofEntries(\n", ");"));
        return source.replaceFirst("(?s)Map\\.ofEntries\\(.*?\\);", Matcher.quoteReplacement(arguments));
    }

    /** Returns the source of {@code AnomalyRules} with the catalogue's rules in its text block. */
    String withRules(String source) {
        String block = catalog.entries().stream()
                .flatMap(entry -> entry.rule().map(rule -> entry.name() + ": " + rule).stream())
                .map(line -> line.length() <= 110 ? line : line.replaceFirst("^.{1,108} ", "$0\\\\\n"))
                .collect(joining("\n", "", "\n\"\"\";"))
                .indent(8);
        return source.replaceFirst("(?s)(?<=\"\"\"\n).*?\"\"\";\n", Matcher.quoteReplacement(block));
    }

    private static String quoted(String text) {
        return Json.MAPPER.writeValueAsString(text);
    }
}
