package bench.maelstrom;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds in Maelstrom's {@code results.edn} why its verdict is "invalid" or "unknown". */
final class Reasons {
    private static final List<String> COUNTS_OF_PROBLEMS =
            List.of("lost-count", "duplicated-count", "never-read-count");
    private static final List<String> COUNTS_OF_SUCCESSES = List.of("ok-count", "stable-count");
    private static final List<String> LISTS_OF_PROBLEMS = List.of("bad-error-types", "anomaly-types");
    private static final Pattern MISSING_PROGRAM = Pattern.compile("Cannot run program \"([^\"]+)");

    private Reasons() {}

    /**
     * Returns each check that is not valid, such as {@code workload (lost-count 3)}. Only a check's own verdict counts,
     * because a valid check can contain a part that is not.
     */
    static List<String> in(EdnValue results) {
        return results.keywords().stream()
                .filter(check -> hasNotPassed(results.at(check)))
                .map(check -> check + details(results.at(check)))
                .toList();
    }

    private static boolean hasNotPassed(EdnValue check) {
        return List.of("false", "unknown").contains(check.at("valid?").text());
    }

    private static String details(EdnValue check) {
        var details = new ArrayList<>(figures(check));
        EdnValue byType = check.at("by-f");
        for (String type : byType.keywords()) {
            // The kafka workload's crash operation never succeeds, and Maelstrom does not expect it to.
            if (hasNotPassed(byType.at(type)) && !type.equals("crash")) {
                details.add("no " + type + " succeeded");
            }
        }
        check.descendants()
                .filter(part -> part.at("valid?").text().equals("unknown"))
                .flatMap(part -> exception(part.at("error")).stream())
                .findFirst()
                .ifPresent(details::add);
        return details.isEmpty() ? "" : " (" + String.join(", ", details) + ")";
    }

    private static List<String> figures(EdnValue check) {
        var figures = new ArrayList<String>();
        for (String key : check.keywords()) {
            EdnValue value = check.at(key);
            boolean isZero = value.text().equals("0");
            if (key.equals("ok-fraction") || (isZero ? COUNTS_OF_SUCCESSES : COUNTS_OF_PROBLEMS).contains(key)) {
                figures.add(key + " " + value.text());
            } else if (LISTS_OF_PROBLEMS.contains(key)) {
                List<String> problems = value.children().map(EdnValue::text).toList();
                if (!problems.isEmpty()) {
                    figures.add(key + " " + String.join(" ", problems));
                }
            }
        }
        return figures;
    }

    /** Describes the exception of a checker that crashed. Jepsen stores it as a string or as a map. */
    private static Optional<String> exception(EdnValue error) {
        List<String> messages = Stream.concat(
                        Stream.of(error), error.descendants().map(part -> part.at("message")))
                .flatMap(message -> message.string().stream())
                .toList();
        for (String message : messages) {
            Matcher missing = MISSING_PROGRAM.matcher(message);
            if (missing.find()) {
                String program = missing.group(1).equals("dot") ? "Graphviz" : missing.group(1);
                return Optional.of("Maelstrom needs " + program + ": install it, and try again");
            }
        }
        return messages.stream().flatMap(String::lines).findFirst();
    }
}
