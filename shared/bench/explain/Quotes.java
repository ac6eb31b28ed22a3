package bench.explain;

import bench.explain.Explanation.Quote;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Looks up the text of source lines. */
final class Quotes {
    private static final int MAX_QUOTES = 5;

    /** Such a line runs whenever a message is read or built, so it ranks last. */
    private static final String RECORD_WITHOUT_CODE = "(\\w+ )*record .*\\{ ?}";

    private Quotes() {}

    /** Returns the first few of {@code places}, without repetitions and without lines that hold only brackets. */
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
                .sorted(Comparator.comparing(quote -> quote.text().matches(RECORD_WITHOUT_CODE)))
                .limit(MAX_QUOTES)
                .toList();
    }

    private static String text(List<String> lines, int number) {
        return number >= 1 && number <= lines.size() ? lines.get(number - 1).strip() : "";
    }
}
