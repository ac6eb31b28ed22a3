package bench.maelstrom;

import bench.edn.EdnReader;
import bench.edn.Keyword;
import bench.history.BadHistory;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A place in an EDN document. A lookup that finds nothing gives an absent value, so lookups can be chained.
 *
 * @param value as {@link EdnReader} returns it, or null if absent
 */
record EdnValue(Object value) {
    private static final EdnValue ABSENT = new EdnValue(null);

    /** @throws IllegalArgumentException if the text is not EDN */
    static EdnValue parse(String text) {
        try {
            return new EdnValue(new EdnReader(new StringReader(text)).next());
        } catch (BadHistory e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Follows these keywords through nested maps. */
    EdnValue at(String... keywords) {
        EdnValue place = this;
        for (String keyword : keywords) {
            place = place.value instanceof Map<?, ?> map ? new EdnValue(map.get(new Keyword(keyword))) : ABSENT;
        }
        return place;
    }

    /** Looks up a numeric key of a map, whether it is written as an integer or not. */
    EdnValue atNumber(double key) {
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                if (entry.getKey() instanceof Number number && number.doubleValue() == key) {
                    return new EdnValue(entry.getValue());
                }
            }
        }
        return ABSENT;
    }

    /** Returns the names of a map's keywords, in order. */
    List<String> keywords() {
        if (value instanceof Map<?, ?> map) {
            return map.keySet().stream()
                    .filter(Keyword.class::isInstance)
                    .map(key -> ((Keyword) key).name())
                    .toList();
        }
        return List.of();
    }

    /** Returns the elements of a collection, or the values of a map. */
    Stream<EdnValue> children() {
        return switch (value) {
            case Map<?, ?> map -> map.values().stream().map(EdnValue::new);
            case Collection<?> elements -> elements.stream().map(EdnValue::new);
            case null, default -> Stream.empty();
        };
    }

    /** Returns this value and everything nested in it. */
    Stream<EdnValue> descendants() {
        return Stream.concat(Stream.of(this), children().flatMap(EdnValue::descendants));
    }

    Optional<Double> number() {
        return value instanceof Number number ? Optional.of(number.doubleValue()) : Optional.empty();
    }

    Optional<String> string() {
        return value instanceof String string ? Optional.of(string) : Optional.empty();
    }

    /** Returns the value as a word: a keyword loses its colon, and an absent value is empty. */
    String text() {
        return switch (value) {
            case null -> "";
            case Keyword keyword -> keyword.name();
            default -> value.toString();
        };
    }
}
