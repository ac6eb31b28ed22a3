package bench.explain;

import bench.explain.graph.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shortens a row's text by leaving out parts, such as fields or elements. Parts are named by their indexes. */
public final class Shortening {
    private static final String ARROW = " → ";
    private static final int ALWAYS_KEPT_VALUES = 2;

    /** The search takes quadratic time, and one message can hold a megabyte. */
    private static final int MAX_SEARCHED = 20_000;

    /** A cas that only creates a key has the same value on both sides. */
    private static final Pattern EQUAL_SIDES = Pattern.compile("(?<=: )([^→]+) → \\1$");

    /** Ends at a comma, or at a space that does not follow a name or begin a pair. A very long part is split anywhere. */
    private static final Pattern PART =
            Pattern.compile("(?s).{0,47}?(?:, ?|(?<![a-zA-Z:]|\\[\\w{1,20}) |.$)|.{1,47} |.{1,48}");

    /** A number or an id, but not the name of a node or a client, a time, or an index as in {@code value[0]}. */
    private static final Pattern VALUE = Pattern.compile(
            "(?<![\\w-])(?<!\\w\\[(?=\\d\\]))(?![nc]\\d+(?![\\w-]))[\\w-]*\\d[\\w-]*+(?!\\.\\d| m?s\\b)");

    private final String text;
    private final List<MatchResult> parts;
    private final NavigableSet<Integer> kept = new TreeSet<>(List.of(0));

    private Shortening(String text) {
        this.text = text;
        this.parts = PART.matcher(text).results().toList();
    }

    /**
     * Returns the text with {@code …} in place of what does not fit. Its beginning, the first difference between the
     * sides of {@code old → new}, and the first values that the verdict names always stay, even beyond the width. Next
     * come the verdict's other values, and the other differences.
     */
    public static String of(String text, int width, String verdict) {
        if (text.length() <= width) {
            return text;
        }
        String searched = Phrases.abbreviate(text, MAX_SEARCHED);
        var shortening = new Shortening(EQUAL_SIDES.matcher(searched).replaceFirst("$1 → the same"));
        shortening.keepFirstDifference();
        shortening.namedBy(verdict).distinct().limit(ALWAYS_KEPT_VALUES).forEach(shortening.kept::add);
        Stream.concat(shortening.namedBy(verdict), shortening.differences())
                .limit(width)
                .forEach(part -> shortening.keepIfItFits(part, width));
        shortening.keepNeighbours(width);
        return shortening.toString();
    }

    /** The old value begins after a colon: the one after which the two values agree for longest. */
    private void keepFirstDifference() {
        int arrow = text.indexOf(ARROW);
        if (arrow < 0) {
            return;
        }
        int after = arrow + ARROW.length();
        int before = IntStream.range(0, arrow)
                .filter(offset -> text.startsWith(": ", offset - 2))
                .boxed()
                .max(Comparator.comparing(offset -> commonLength(offset, arrow, after)))
                .orElse(0);
        int common = commonLength(before, arrow, after);
        IntStream.of(before + common, arrow + 1, after, after + common).forEach(offset -> kept.add(partAt(offset)));
    }

    private int commonLength(int before, int arrow, int after) {
        int length = 0;
        while (before + length < arrow && text.regionMatches(before + length, text, after + length, 1)) {
            length++;
        }
        return length;
    }

    private int partAt(int offset) {
        return (int) parts.stream().filter(part -> part.start() <= offset).count() - 1;
    }

    /** Single digits, and values that occur all over the text, say the least, so they come last. */
    private Stream<Integer> namedBy(String verdict) {
        return VALUE.matcher(verdict)
                .results()
                .map(MatchResult::group)
                .distinct()
                .sorted(Comparator.comparing((String value) -> value.length() == 1)
                        .thenComparing(value -> partsWith(value).size()))
                .flatMap(value -> partsWith(value).stream());
    }

    /** A single digit in several parts is there by chance. */
    private List<Integer> partsWith(String value) {
        List<Integer> found = partsThat(
                        Pattern.compile("(?<![\\w-])" + value + "(?![\\w-])").asPredicate())
                .toList();
        return value.length() == 1 && found.size() > 1 ? List.of() : found;
    }

    private Stream<Integer> differences() {
        int arrow = text.indexOf(ARROW);
        return partsThat(
                part -> arrow >= 0 && (text.indexOf(part.strip()) > arrow || text.indexOf(part.strip(), arrow) < 0));
    }

    private Stream<Integer> partsThat(Predicate<String> test) {
        return IntStream.range(0, parts.size())
                .filter(index -> test.test(parts.get(index).group()))
                .boxed();
    }

    private void keepIfItFits(int part, int width) {
        boolean isNew = part >= 0 && part < parts.size() && kept.add(part);
        if (isNew && toString().length() > width) {
            kept.remove(part);
        }
    }

    private void keepNeighbours(int width) {
        int size = 0;
        while (size < kept.size()) {
            size = kept.size();
            for (int part : new ArrayList<>(kept.descendingSet())) {
                keepIfItFits(part - 1, width);
                keepIfItFits(part + 1, width);
            }
        }
    }

    @Override
    public String toString() {
        var shown = new StringBuilder();
        for (int part : kept) {
            String words = parts.get(part).group();
            boolean precedesGap = part + 1 < parts.size() && !kept.contains(part + 1);
            shown.append(precedesGap ? words.stripTrailing() + "… " : words);
        }
        return shown.toString().stripTrailing();
    }
}
