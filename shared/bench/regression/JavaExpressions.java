package bench.regression;

import bench.checker.PlainJson;
import bench.support.UserError;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes values as Java expressions, and collects the imports that those need. */
final class JavaExpressions {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private record JsonValue(String json) {}

    private final Map<String, String> typesBySimpleName = new HashMap<>();
    private final SortedSet<String> staticImports = new TreeSet<>();
    private final SortedSet<String> imports = new TreeSet<>();

    /** @param className the class that will hold the expressions, whose name no import can take */
    JavaExpressions(String className) {
        typesBySimpleName.put(className, className);
    }

    /** Returns the import statements, as paragraphs that each end in a blank line. */
    String imports() {
        return paragraph("import static ", staticImports) + paragraph("import ", imports);
    }

    private static String paragraph(String keywords, Set<String> names) {
        String lines = names.stream().map(name -> keywords + name + ";\n").collect(Collectors.joining());
        return names.isEmpty() ? "" : lines + "\n";
    }

    String type(Class<?> type) {
        return type(type.getCanonicalName());
    }

    /** Returns a type's simple name and imports it, unless another type has that name. */
    String type(String qualifiedName) {
        String simpleName = qualifiedName.substring(qualifiedName.lastIndexOf('.') + 1);
        String owner = typesBySimpleName.computeIfAbsent(simpleName, _ -> qualifiedName);
        if (!owner.equals(qualifiedName)) {
            return qualifiedName;
        }
        imports.add(qualifiedName);
        return simpleName;
    }

    /** Returns a call of {@code method} with these values as its arguments. */
    String call(String method, Object... arguments) {
        return method + parenthesised(Stream.of(arguments).map(this::of));
    }

    /**
     * Returns an expression that is equal to {@code value}.
     *
     * @throws UserError unless the value consists of records, enums, collections, durations and JSON values
     */
    String of(Object value) {
        return switch (value) {
            case null -> "null";
            case String text -> literal(text);
            case Long number -> grouped(number) + "L";
            case Integer _, Double _, Boolean _ -> value.toString();
            case Duration duration -> duration(duration.toNanos());
            case Enum<?> constant -> type(constant.getDeclaringClass()) + "." + constant.name();
            case JsonValue(String json) -> call(type(PlainJson.class) + ".parse", json);
            case Record record -> call("new " + type(record.getClass()), components(record));
            case List<?> list -> call(type(List.class) + ".of", list.toArray());
            case Set<?> set -> type(Set.class) + ".of" + sorted(set);
            case Map<?, ?> map -> type(Map.class) + ".ofEntries" + sorted(map.entrySet());
            case Map.Entry<?, ?> entry -> call(type(Map.class) + ".entry", entry.getKey(), entry.getValue());
            default -> throw new UserError("a value of " + value.getClass() + " cannot be written as Java source");
        };
    }

    private String sorted(Collection<?> elements) {
        return parenthesised(elements.stream().map(this::of).sorted());
    }

    private static String parenthesised(Stream<String> arguments) {
        return arguments.collect(Collectors.joining(", ", "(", ")"));
    }

    private String duration(long nanos) {
        if (nanos != 0 && nanos % NANOS_PER_SECOND == 0) {
            return duration("ofSeconds", nanos / NANOS_PER_SECOND);
        }
        if (nanos % NANOS_PER_MILLI == 0) {
            return duration("ofMillis", nanos / NANOS_PER_MILLI);
        }
        return duration("ofNanos", nanos);
    }

    private String duration(String factory, long amount) {
        staticImports.add("java.time.Duration." + factory);
        return factory + "(" + wholeNumber(amount) + ")";
    }

    /** Returns a literal for a parameter of type {@code long}. */
    static String wholeNumber(long number) {
        return grouped(number) + (number == (int) number ? "" : "L");
    }

    private static String grouped(long number) {
        String digits = Long.toString(number);
        return Math.abs(number) < 10_000 ? digits : digits.replaceAll("(?<=\\d)(?=(\\d{3})+$)", "_");
    }

    private static String literal(String text) {
        var literal = new StringBuilder("\"");
        for (char character : text.toCharArray()) {
            if (character == '"' || character == '\\') {
                literal.append('\\').append(character);
            } else if (Character.isISOControl(character)) {
                literal.append("\\%03o".formatted((int) character));
            } else {
                literal.append(character);
            }
        }
        return literal.append('"').toString();
    }

    private static Object[] components(Record record) {
        var values = new ArrayList<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Object value = component.getAccessor().invoke(record);
                values.add(component.getType() == Object.class ? asJsonIfNeeded(value) : value);
            } catch (ReflectiveOperationException e) {
                throw new UserError("a test cannot construct " + record.getClass() + "; make it public");
            }
        }
        return values.toArray();
    }

    /** JSON keeps what {@code List.of} and {@code Map.of} would not: nulls, and the order of an object's fields. */
    private static Object asJsonIfNeeded(Object value) {
        if (value instanceof List
                || value instanceof Map
                || value instanceof BigDecimal
                || value instanceof BigInteger) {
            String json = PlainJson.write(value);
            return value.equals(PlainJson.parse(json)) ? new JsonValue(json) : value;
        }
        return value;
    }
}
