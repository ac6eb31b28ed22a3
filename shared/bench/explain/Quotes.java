package bench.explain;

import bench.explain.Explanation.Quote;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Looks up the text of source lines. */
final class Quotes {
    private static final int MAX_QUOTES = 5;

    /** A record's accessors run on this line, but there is nothing in it that could go wrong. */
    private static final Pattern BARE_RECORD = Pattern.compile("(\\w+ )*record \\w+\\(.*\\)[^{]*\\{\\s*}");

    private Quotes() {}

    /** Returns the first few of {@code places}, without repetitions and without lines that hold no logic. */
    static List<Quote> of(List<Place> places, NodeSource source) throws SourceProblem {
        var sources = new ArrayList<>(source.companions());
        sources.add(source);
        Map<String, List<String>> linesByFile = new HashMap<>();
        for (var each : sources) {
            linesByFile.put(
                    String.valueOf(each.file().getFileName()),
                    each.text().lines().toList());
        }
        return places.stream()
                .distinct()
                .map(place -> new Quote(place, text(linesByFile.getOrDefault(place.file(), List.of()), place.line())))
                .filter(quote -> quote.text().chars().anyMatch(Character::isLetterOrDigit))
                .filter(quote -> quote.place().equals(places.getFirst())
                        || !BARE_RECORD.matcher(quote.text()).matches())
                .limit(MAX_QUOTES)
                .toList();
    }

    private static String text(List<String> lines, int number) {
        return number >= 1 && number <= lines.size() ? lines.get(number - 1).strip() : "";
    }
}
