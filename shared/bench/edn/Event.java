package bench.edn;

import bench.history.BadHistory;
import bench.history.Op;
import bench.history.Position;
import java.util.Map;

/** One entry of a history file, with accessors that say where the file is wrong. */
final class Event {
    private static final int LONGEST_SHOWN = 80;

    private final Map<?, ?> source;
    private final Map<String, Object> fields;
    private final Position position;

    /** @throws BadHistory if {@code value} is not a map with keywords as keys */
    Event(Object value, Position position) {
        this.position = position;
        if (!(value instanceof Map<?, ?> map)) {
            throw invalid(abbreviated(value) + " is not an operation; expected a map such as {:type :invoke, ...}");
        }
        if (map.keySet().stream().anyMatch(String.class::isInstance)) {
            throw invalid("an operation's keys must be keywords such as :type; does this file mix EDN and JSON?");
        }
        source = map;
        fields = Plain.fields(map);
    }

    Position position() {
        return position;
    }

    /** Returns the fields as plain Java values: see {@link Plain}. */
    Map<String, Object> fields() {
        return fields;
    }

    Object get(String field) {
        return fields.get(field);
    }

    boolean has(String field) {
        return fields.get(field) != null;
    }

    long number(String field, long max) {
        if (get(field) instanceof Long number && number >= 0 && number <= max) {
            return number;
        }
        throw invalid(":" + field + " is " + shown(field) + "; it must be a number from 0 to " + max);
    }

    Op.Type type() {
        for (var type : Op.Type.values()) {
            if (EdnHistory.inEdn(type).equals(get("type"))) {
                return type;
            }
        }
        throw invalid(":type is " + shown("type") + "; it must be :invoke, :ok, :fail or :info");
    }

    /** Returns a field's value for an error message. */
    String shown(String field) {
        return abbreviated(source.get(new Keyword(field)));
    }

    BadHistory invalid(String problem) {
        return new BadHistory(position + ": " + problem);
    }

    private static String abbreviated(Object value) {
        var text = EdnWriter.write(value);
        return text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "...";
    }
}
