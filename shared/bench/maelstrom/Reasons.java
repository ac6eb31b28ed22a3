package bench.maelstrom;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds in Maelstrom's {@code results.edn} why its verdict is "invalid" or "unknown". */
final class Reasons {
    /** The file is pretty-printed, so each check begins a line. */
    private static final Pattern BETWEEN_CHECKS = Pattern.compile("\\R (?=:)");

    private static final Pattern NOT_VALID = Pattern.compile("(?s)\\{?:(\\S+)\\s+\\{.*:valid\\? (false|:unknown).*");
    private static final Pattern PROBLEM = Pattern.compile(":(lost|duplicated|never-read)-count [1-9]\\d*"
            + "|:(ok|stable)-count 0|:(bad-error|anomaly)-types\\s+[(\\[][^)\\]]+[)\\]]|:ok-fraction [-+.\\dEe]+");

    private static final Pattern MISSING_PROGRAM = Pattern.compile("Cannot run program \\\\\"([^\\\\]+)");

    /** The first line of an exception, which Jepsen stores as a string or as a map. */
    private static final Pattern EXCEPTION = Pattern.compile(":(?:error|message)\\s+\"((?:[^\"\\\\]|\\\\\"){1,200})");

    private Reasons() {}

    /** Returns each check that is not valid, such as {@code workload (lost-count 3)}. */
    static List<String> in(String edn) {
        return BETWEEN_CHECKS
                .splitAsStream(edn)
                .map(NOT_VALID::matcher)
                .filter(Matcher::matches)
                .map(check -> check.group(1) + details(check.group()))
                .toList();
    }

    private static String details(String check) {
        var details = new ArrayList<String>();
        PROBLEM.matcher(check)
                .results()
                .map(problem -> problem.group().replaceAll("[:()\\[\\]]", "").replaceAll("\\s+", " "))
                .distinct()
                .forEach(details::add);
        if (check.contains(":valid? :unknown")) {
            find(MISSING_PROGRAM, check)
                    .map(program -> program.equals("dot") ? "Graphviz" : program)
                    .map(program -> "Maelstrom needs " + program + ": install it, and try again")
                    .or(() -> find(EXCEPTION, check))
                    .ifPresent(details::add);
        }
        return details.isEmpty() ? "" : " (" + String.join(", ", details) + ")";
    }

    private static Optional<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
    }
}
